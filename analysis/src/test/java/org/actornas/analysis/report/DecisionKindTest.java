package org.actornas.analysis.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DecisionKindTest {
  @Test
  void a_cell_of_two_nodes_has_no_choice_of_parents_to_draw() {
    assertThat(DecisionKind.of(0)).isEmpty();
    assertThat(DecisionKind.of(3)).containsExactly(DecisionKind.ACTIVATIONS);
    assertThat(DecisionKind.of(5)).containsExactly(DecisionKind.values());
  }
}
