package org.actornas.protocol.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.junit.jupiter.api.Test;

/** A space in which two decisions share a name, and one depends on a conditional one. */
class ConditionalSpaceTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("optimizer", List.of("sgd", "adam")),
              new Decision("lr", List.of(0.1, 1.0), when(0, 0)),
              new Decision("lr", List.of(new JsonLiteral("1e-3")), when(0, 1)),
              new Decision("clip", List.of(new JsonLiteral("null"), 5), when(1, 1))));

  private static List<Condition> when(int step, int value) {
    return List.of(new Condition(step, Set.of(value)));
  }

  private static Requirements requirements(int step) {
    return Requirements.of(SPACE.decisions(), SPACE.decisions().get(step).conditions());
  }

  @Test
  void each_architecture_is_untried_once_with_its_choices_as_written() {
    assertThat(new Untried(SPACE).stream().map(SPACE::json).map(json -> json.replace('"', '\'')))
        .containsExactly(
            "{'optimizer':'sgd','lr':0.1}",
            "{'optimizer':'sgd','lr':1.0,'clip':null}",
            "{'optimizer':'sgd','lr':1.0,'clip':5}",
            "{'optimizer':'adam','lr':1e-3}");
  }

  @Test
  void random_draws_and_mutations_exhaust_the_space() {
    Untried untried = new Untried(SPACE);
    Random random = new Random(1);

    Stream.generate(() -> SPACE.mutate(SPACE.draw(random), random))
        .limit(100)
        .forEach(untried::remove);

    assertThat(untried.tried()).isEqualTo(4);
    assertThat(untried.isEmpty()).isTrue();
  }

  @Test
  void a_huge_space_is_not_enumerated() {
    Untried untried =
        new Untried(
            new SearchSpace(
                IntStream.range(0, 100)
                    .mapToObj(i -> new Decision("d" + i, List.of(0, 1)))
                    .toList()));

    untried.remove(Architecture.of(new int[100]));

    assertThat(untried.stream().findFirst().orElseThrow().text())
        .isEqualTo(String.join(" ", Collections.nCopies(99, "0")) + " 1");
  }

  @Test
  void namesakes_are_labelled_by_their_conditions() {
    assertThat(SPACE.names()).containsExactly("optimizer", "lr", "clip");
    assertThat(IntStream.range(0, 4).mapToObj(SPACE::label))
        .containsExactly("optimizer", "lr (optimizer = sgd)", "lr (optimizer = adam)", "clip");
  }

  @Test
  void a_condition_also_requires_the_conditions_of_its_decision() {
    assertThat(requirements(3).overlap(requirements(1))).isTrue();
    assertThat(requirements(3).overlap(requirements(2))).isFalse();
  }
}
