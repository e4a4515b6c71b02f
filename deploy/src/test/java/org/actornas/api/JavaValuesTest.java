package org.actornas.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaValuesTest {
  @TempDir private Path runs;

  @Test
  void the_strategy_the_evaluator_and_the_result_have_the_declared_values() throws Exception {
    List<Object> declared =
        Arrays.asList(
            1,
            1.0,
            "1",
            null,
            BigInteger.TEN.pow(30),
            List.of(64, 32),
            Map.of("a.b", List.of(2.0)));
    List<Choices> expected = new ArrayList<>();
    for (Object value : declared) {
      expected.add(
          new Choices(
              value == null ? withNull("net.x", Map.of("if null", true)) : Map.of("net.x", value)));
    }
    List<Choices> received = Collections.synchronizedList(new ArrayList<>());
    Evaluator evaluator =
        (choices, steps) -> {
          received.add(choices);
          return Evaluation.reward(choices.isNull("net.x") ? 1 : 0);
        };

    SearchResult result;
    try (Search search =
        new SearchBuilder(
                evaluator,
                Decision.of("if null", true).when("net.x", new Object[] {null}),
                new Decision("net.x", declared, Map.of()))
            .strategy((results, space, random) -> expected.get(results.size() % expected.size()))
            .set("policy.max-lag", 0)
            .epochs(1, declared.size())
            .folder(runs.resolve("run"))
            .start()) {
      result = search.await();
    }

    assertThat(received).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(result.best().orElseThrow().choices()).isEqualTo(expected.get(3));
    assertThat(expected.get(5).list("net.x", Integer.class)).containsExactly(64, 32);
  }

  private static Map<String, Object> withNull(String name, Map<String, Object> others) {
    Map<String, Object> all = new HashMap<>(others);
    all.put(name, null);
    return all;
  }

  @Test
  void a_choice_that_json_cannot_express_is_rejected() {
    List<Object> endless = new ArrayList<>();
    endless.add(endless);

    assertThatThrownBy(() -> Decision.of("x", List.of(Path.of("a"))))
        .hasMessageContaining("the decision 'x' has the choice a of class");
    assertThatThrownBy(() -> Decision.of("x", Map.of(0, 1.0)))
        .hasMessageContaining("a Map with the key 0");
    assertThatThrownBy(() -> Decision.of("x", endless)).hasMessageContaining("more than 32 lists");
  }

  @Test
  void infinity_is_a_double_and_a_whole_decimal_is_an_integer() throws Exception {
    Choices declared =
        new Choices(Map.of("clip", Double.POSITIVE_INFINITY, "size", new BigDecimal("2.0")));
    List<Choices> seen = Collections.synchronizedList(new ArrayList<>());

    try (Search search =
        new SearchBuilder(
                (choices, steps) -> Evaluation.reward(1),
                Decision.of("clip", Double.POSITIVE_INFINITY),
                Decision.of("size", new BigDecimal("2.0")))
            .strategy(
                (results, space, random) -> {
                  seen.add(space.draw(random));
                  return declared;
                })
            .epochs(1, 1)
            .folder(runs.resolve("run"))
            .start()) {
      seen.add(search.await().best().orElseThrow().choices());
    }

    assertThat(seen)
        .hasSizeGreaterThan(1)
        .containsOnly(new Choices(Map.of("clip", Double.POSITIVE_INFINITY, "size", 2)));
  }
}
