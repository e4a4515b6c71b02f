package org.actornas.search.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenRangeTest {

  private static Stream<Map<String, Object>> draws(String decisions) {
    SearchSpace space =
        new SearchSpace(
            DecisionList.parse(ConfigFactory.parseString("d = [" + decisions + "]"), "d"));
    Random random = new Random(1);
    return Stream.generate(() -> space.choicesOf(space.draw(random))).limit(2000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "min = 1, max = 3; 1 2 3",
        "min = 16, max = 50, step = 16; 16 32 48",
        "min = 0, max = 1, step = .5; 0.0 0.5 1.0",
        "min = 2.5, max = 2.5; 2.5"
      })
  void the_bounds_say_whether_values_are_integers(String range, String values) {
    assertThat(draws("{ name = x, " + range + " }").map(one -> String.valueOf(one.get("x"))))
        .containsOnly(values.split(" ", -1));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "min = 1, max = 100",
        "min = 1.0, max = 100, log = true",
        "choices = [80, 7, 8, 33, 32]"
      })
  void a_condition_names_a_part_of_the_numbers(String parent) {
    assertThat(
            draws(
                "{ name = y, choices = [a], when = [{ x.max = 7 }, { x { min = 33, max = 61 } }] }, { name = x, "
                    + parent
                    + " }"))
        .allMatch(
            one -> {
              double x = Double.parseDouble(String.valueOf(one.get("x")));
              return one.containsKey("y") == (x <= 7 || (x >= 33 && x <= 61));
            });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "objectives=[{name=a}]; expected goal = min or goal = max",
        "objectives=[{name=a, direction=max}]; expected an entry such as",
        "objectives=[{name=a, goal=max}, {name=a, goal=min}]; another entry has this name",
        "objectives=[accuracy]; such as [{ name = accuracy, goal = max }]",
        "constraints=[{name=a}]; expected min, max or both",
        "constraints=[{name=a, max=1M}]; its max is 1M"
      })
  void a_wrong_goal_is_explained(String setting, String message) {
    List<ConfigProblem> problems = new ArrayList<>();
    Config config =
        ConfigFactory.parseString("nas { objectives = [], constraints = [], " + setting + " }");

    assertThat(Goals.KEYS.read(new SettingsReader(config, problems))).isEmpty();
    assertThat(problems.toString()).contains(message);
  }
}
