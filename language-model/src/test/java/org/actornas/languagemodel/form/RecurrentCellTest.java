package org.actornas.languagemodel.form;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.InvalidArchitectureException;
import org.actornas.protocol.architecture.SearchSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecurrentCellTest {
  @Test
  void decisions_are_alternately_activations_and_parents() {
    RecurrentCell cell = RecurrentCell.of(0, 0, 1, 1, 2, 0, 3);

    assertThat(cell.nodes()).isEqualTo(4);
    assertThat(IntStream.range(0, 4).mapToObj(cell::activation))
        .containsExactly(Activation.TANH, Activation.RELU, Activation.IDENTITY, Activation.SIGMOID);
    assertThat(IntStream.range(1, 4).map(cell::parent)).containsExactly(0, 1, 0);
    assertThat(cell.architecture().decision(4)).isEqualTo(2);
    assertThat(cell).hasToString("0 0 1 1 2 0 3");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0",
    "0 0 1, 1",
    "0 0 0 0 0, 1 2",
    "0 0 0 1 0, 2",
    "0 0 1 1 2 0 3, 2 3",
    "0 0 0 1 1 2 1 2 0 2 0 5 1 1 0 6 1 8 1 8 1 8 1, 3 4 7 9 10 11"
  })
  void leaves_are_the_nodes_that_no_node_reads(String cell, String leaves) {
    assertThat(RecurrentCell.parse(cell).leaves()).containsExactly(ints(leaves));
  }

  @ParameterizedTest
  @CsvSource({
    "1, LEAVES, 0",
    "1, ALL, 0",
    "0 0 1, ALL, 1",
    "0 0 1 1 2 0 3, LEAVES, 2 3",
    "0 0 1 1 2 0 3, ALL, 1 2 3"
  })
  void the_output_is_the_mean_of_the_leaves_or_of_all_nodes_except_the_first(
      String cell, CellOutput output, String averaged) {
    assertThat(new RecurrentCell(Architecture.parse(cell), output).averaged())
        .containsExactly(ints(averaged));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "4 | decision 0 (activation of node 0) is 4: expected 0 to 3",
        "0 1 0 | decision 1 (parent of node 1) is 1: expected 0 to 0",
        "0 0 0 2 0 | decision 3 (parent of node 2) is 2: expected 0 to 1",
        "0 0 9 1 0 | decision 2 (activation of node 1) is 9: expected 0 to 3",
        "0 0 | a cell of N nodes has 2N-1 decisions (1 to 127, odd), but 2 were given"
      })
  void a_wrong_decision_is_rejected_with_the_allowed_values(String text, String message) {
    assertThatThrownBy(() -> RecurrentCell.parse(text))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(message);
  }

  @Test
  void node_0_reads_no_node() {
    RecurrentCell cell = RecurrentCell.of(0, 0, 1);

    assertThatThrownBy(() -> cell.parent(0))
        .isInstanceOf(IndexOutOfBoundsException.class)
        .hasMessage("node 0 reads the input and the previous state, not a node");
  }

  @Test
  void activations_have_names_and_numbers() {
    for (Activation activation : Activation.values()) {
      assertThat(Activation.named(activation.label())).isEqualTo(activation);
    }
    assertThat(IntStream.range(0, Activation.COUNT).mapToObj(Activation::of))
        .containsExactly(Activation.TANH, Activation.RELU, Activation.IDENTITY, Activation.SIGMOID);
    assertThatThrownBy(() -> Activation.named("swish"))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage(
            "activation 'swish' does not exist: expected one of tanh, relu, identity, sigmoid");
    assertThatThrownBy(() -> Activation.of(4))
        .isInstanceOf(InvalidArchitectureException.class)
        .hasMessage("activation 4 does not exist: expected 0 to 3");
  }

  @Test
  void twelve_nodes_give_23_decisions_and_about_6_7e14_cells() {
    SearchSpace space = RecurrentCell.space(12);

    assertThat(space.size()).isEqualTo(23);
    // there are 4^12 ways to choose the activations and 11! ways to choose the parents
    assertThat(IntStream.range(0, 23).mapToDouble(space::choices).reduce(1, (a, b) -> a * b))
        .isEqualTo(16_777_216.0 * 39_916_800.0);
    assertThat(space.maxChoices()).isEqualTo(11);
    assertThat(RecurrentCell.space(1).maxChoices()).isEqualTo(4);
  }

  @Test
  void a_parent_is_chosen_among_the_earlier_nodes() {
    SearchSpace space = RecurrentCell.space(4);

    assertThat(IntStream.range(0, 7).map(space::choices)).containsExactly(4, 1, 4, 2, 4, 3, 4);
    assertThat(IntStream.range(0, 4).mapToObj(space::name))
        .containsExactly("act_0", "prev_1", "act_1", "prev_2");
    assertThat(space.choice(3, 1)).isEqualTo("node 1");
    assertThat(space.choice(4, 3)).isEqualTo("sigmoid");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, -1, 65})
  void a_wrong_number_of_nodes_is_rejected(int nodes) {
    assertThatThrownBy(() -> RecurrentCell.space(nodes))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("nodes must be 1 to 64, but is " + nodes);
  }

  private static int[] ints(String text) {
    return Arrays.stream(text.split(" ")).mapToInt(Integer::parseInt).toArray();
  }
}
