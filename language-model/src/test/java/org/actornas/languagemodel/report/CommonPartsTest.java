package org.actornas.languagemodel.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.actornas.languagemodel.form.RecurrentCell;
import org.junit.jupiter.api.Test;

class CommonPartsTest {
  // Node 0 uses tanh. Nodes 1 (relu) and 2 (identity) read node 0, and node 3 (sigmoid) reads node
  // 1. The leaves are nodes 2 and 3.
  private static final RecurrentCell CELL = RecurrentCell.of(0, 0, 1, 0, 2, 1, 3);

  @Test
  void a_cell_has_all_parts_in_common_with_itself() {
    // there are 8 edges: two for the inputs, three between nodes, two from the leaves and one for
    // the output
    assertThat(CommonParts.of(CELL, CELL)).isEqualTo(new CommonParts(4, 3, 8, 8));
  }

  @Test
  void the_published_code_counts_an_activation_only_on_a_common_edge() {
    // node 3 reads node 2 instead of node 1, so the leaves are nodes 1 and 3
    CommonParts common = CommonParts.of(CELL, RecurrentCell.of(0, 0, 1, 0, 2, 2, 3));

    assertThat(common.activations()).isEqualTo(4);
    assertThat(common.connections()).isEqualTo(2);
    // the common edges are x -> 0, h -> 0, 0 -> 1, 0 -> 2, 3 -> mean and mean -> output
    assertThat(common.activationsOnEdges()).isEqualTo(6);
    assertThat(common.edges()).isEqualTo(6);
  }

  @Test
  void the_activation_of_the_first_node_counts_twice_because_two_edges_enter_it() {
    CommonParts common = CommonParts.of(CELL, RecurrentCell.of(1, 0, 1, 0, 2, 1, 3));

    assertThat(common).isEqualTo(new CommonParts(3, 3, 6, 8));
  }

  @Test
  void edges_are_in_common_even_if_all_activations_differ() {
    CommonParts common = CommonParts.of(CELL, RecurrentCell.of(1, 0, 2, 0, 3, 1, 0));

    assertThat(common).isEqualTo(new CommonParts(0, 3, 3, 8));
  }

  @Test
  void cells_of_different_size_are_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CommonParts.of(CELL, RecurrentCell.of(0)))
        .withMessage("The cells have 4 and 1 nodes. Both must have the same number.");
  }
}
