package org.actornas.protocol.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchSpaceTest {
  /**
   * A space with conditional decisions. The number of units applies only if there is a layer.
   * Dropout applies only if there are 32 or 64 units.
   */
  private static final SearchSpace NETWORKS =
      new SearchSpace(
          List.of(
              new Decision("layers", List.of(0, 1, 2)),
              new Decision("units", List.of(16, 32, 64), List.of(new Condition(0, Set.of(1, 2)))),
              new Decision("dropout", List.of(0.1, 0.5), List.of(new Condition(1, Set.of(1, 2)))),
              new Decision("activation", List.of("tanh", "relu"))));

  @Test
  void a_decision_is_active_only_if_its_conditions_hold() {
    assertThat(NETWORKS.active(new int[] {0, 0, 0, 1})[1]).isFalse();
    assertThat(NETWORKS.active(new int[] {2, 0, 0, 1})[1]).isTrue();
    assertThat(NETWORKS.active(new int[] {2, 0, 0, 1})[2]).isFalse();
    assertThat(NETWORKS.active(new int[] {2, 1, 0, 1})[2]).isTrue();
    assertThat(NETWORKS.active(new int[] {0, 0, 0, 1})[3]).isTrue();
    assertThat(NETWORKS.isUnconditional()).isFalse();
  }

  @Test
  void a_condition_on_a_decision_that_is_not_made_does_not_hold() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("a", List.of(0, 1)),
                new Decision("b", List.of(0, 1), List.of(new Condition(0, Set.of(1)))),
                new Decision("c", List.of(0, 1), List.of(new Condition(1, Set.of(0))))));

    assertThat(space.active(new int[] {0, 0, 0})[2]).isFalse();
    assertThat(space.active(new int[] {1, 0, 0})[2]).isTrue();
  }

  @Test
  void the_values_of_a_condition_have_the_same_order_in_every_process() {
    assertThat(new Condition(0, Set.of(40, 3, 17, 0, 99, 8)).values())
        .containsExactly(0, 3, 8, 17, 40, 99);
  }

  @Test
  void drawn_architectures_are_of_the_space_and_all_of_them_occur() {
    Random random = new Random(1);
    Set<Architecture> drawn =
        Set.copyOf(Stream.generate(() -> NETWORKS.draw(random)).limit(2000).distinct().toList());

    // (no layer + 2 layer counts * (16 units + 2 larger sizes * 2 dropout rates)) * 2 activations
    assertThat(drawn).hasSize((1 + 2 * (1 + 2 * 2)) * 2);
    assertThat(drawn)
        .allSatisfy(
            architecture ->
                assertThatCode(() -> NETWORKS.require(architecture)).doesNotThrowAnyException());
  }

  @Test
  void a_decision_adds_entropy_only_as_often_as_it_is_active() {
    assertThat(NETWORKS.maxEntropy())
        .isCloseTo((1 + 2.0 / 3) * Math.log(3) + (4.0 / 9 + 1) * Math.log(2), within(1e-12));
  }

  @Test
  void an_ancestor_of_two_conditions_counts_once_in_the_entropy() {
    List<Object> four = List.of(0, 1, 2, 3);
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("a", four),
                new Decision("b", four, List.of(new Condition(0, Set.of(0, 1)))),
                new Decision("c", four, List.of(new Condition(0, Set.of(1, 2, 3)))),
                new Decision(
                    "d",
                    four,
                    List.of(new Condition(1, Set.of(0, 1)), new Condition(2, Set.of(0))))));

    // d needs a = 1, two choices of b and one choice of c
    assertThat(space.maxEntropy())
        .isCloseTo((1 + 0.5 + 0.75 + 0.25 * 0.5 * 0.25) * Math.log(4), within(1e-12));
  }

  @Test
  @Timeout(10)
  void the_entropy_of_a_long_chain_of_conditions_is_found_quickly() {
    List<Decision> chain = new ArrayList<>(List.of(new Decision("d0", List.of(0, 1))));
    for (int step = 1; step < 20_000; step++) {
      chain.add(
          new Decision("d" + step, List.of(0, 1), List.of(new Condition(step - 1, Set.of(1)))));
    }

    assertThat(new SearchSpace(chain).maxEntropy()).isCloseTo(2 * Math.log(2), within(1e-12));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3 0 0 0 | decision 0 (layers) is 3: expected 0 to 2",
        "0 1 0 0 | decision 1 (units) is 1: expected 0",
        "1 1 2 0 | decision 2 (dropout) is 2: expected 0 to 1",
        "1 1 0 | architecture 1 1 0 has 3 decisions: expected 4"
      })
  void an_architecture_of_another_space_is_rejected(String text, String message) {
    assertThatThrownBy(() -> NETWORKS.require(Architecture.parse(text)))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(message);
  }

  @Test
  void a_space_without_sense_is_rejected() {
    assertThatThrownBy(() -> new SearchSpace(List.of()))
        .hasMessage("a search space has at least one decision");
    assertThatThrownBy(() -> new Decision("units", List.of()))
        .hasMessage("the decision 'units' has no choices");
    Decision itself = new Decision("units", List.of(1), List.of(new Condition(0, Set.of(0))));
    assertThatThrownBy(() -> new SearchSpace(List.of(itself)))
        .hasMessage("the decision 'units' can depend on earlier ones only");
  }
}
