package org.actornas.languagemodel.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.report.EditDistance.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EditDistanceTest {

  private static List<RecurrentCell> cells(int nodes, int count, long seed) {
    Random random = new Random(seed);
    return Stream.generate(
            () -> new RecurrentCell(RecurrentCell.space(nodes).draw(random), CellOutput.LEAVES))
        .limit(count)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "1,1,LEAVES", "2,2,ALL", "3,3,LEAVES", "4,4,ALL", "5,5,LEAVES",
    "1,5,ALL", "5,2,LEAVES", "3,5,ALL", "6,4,LEAVES", "6,6,LEAVES"
  })
  void the_distance_is_the_least_cost_over_all_pairings_of_nodes(
      int nodes, int others, CellOutput output) {
    int count = nodes == 6 ? 6 : 12;
    List<RecurrentCell> some = new ArrayList<>(cells(nodes, count, 1));
    some.replaceAll(cell -> new RecurrentCell(cell.architecture(), output));
    List<RecurrentCell> more = new ArrayList<>(cells(others, count, 2));
    more.replaceAll(cell -> new RecurrentCell(cell.architecture(), output));

    for (Labels labels : Labels.values()) {
      EditDistance distance = new EditDistance(labels);
      for (RecurrentCell a : some) {
        for (RecurrentCell b : more) {
          assertThat(distance.between(a, b))
              .as("%s and %s, labels %s", a, b, labels)
              .isEqualTo(CellGraph.distanceByDefinition(a, b, labels));
        }
      }
    }
  }

  @Test
  void another_activation_is_one_edit_if_activations_count() {
    RecurrentCell tanh = RecurrentCell.of(0, 0, 1, 1, 2);
    RecurrentCell sigmoid = RecurrentCell.of(0, 0, 3, 1, 2);

    assertThat(new EditDistance(Labels.COUNTED).between(tanh, sigmoid)).isEqualTo(1);
    assertThat(new EditDistance(Labels.IGNORED).between(tanh, sigmoid)).isZero();
  }

  @Test
  void another_parent_is_two_edits_and_one_more_for_each_leaf_gained_or_lost() {
    RecurrentCell chain = RecurrentCell.of(0, 0, 1, 1, 2);
    RecurrentCell star = RecurrentCell.of(0, 0, 1, 0, 2);

    // delete edge 1 -> 2; insert edges 0 -> 2 and 1 -> mean
    assertThat(new EditDistance(Labels.COUNTED).between(chain, star)).isEqualTo(3);
  }

  @Test
  void the_order_of_nodes_does_not_matter() {
    RecurrentCell one = RecurrentCell.of(0, 0, 1, 0, 2, 1, 3);
    RecurrentCell swapped = RecurrentCell.of(0, 0, 2, 0, 1, 2, 3);

    assertThat(CommonParts.of(one, swapped).activations()).isEqualTo(2);
    assertThat(new EditDistance(Labels.COUNTED).between(one, swapped)).isZero();
  }

  @Test
  void an_additional_node_costs_one_edit_and_one_for_each_edge() {
    RecurrentCell one = RecurrentCell.of(0);
    RecurrentCell two = RecurrentCell.of(0, 0, 1);

    // insert node 1 and edges 0 -> 1 and 1 -> mean; delete edge 0 -> mean
    assertThat(new EditDistance(Labels.COUNTED).between(one, two)).isEqualTo(4);
  }

  @Test
  void an_instance_gives_the_same_distance_after_other_pairs() {
    EditDistance used = new EditDistance(Labels.COUNTED);
    List<RecurrentCell> large = cells(12, 5, 4);
    List<RecurrentCell> small = cells(7, 5, 5);

    for (RecurrentCell a : large) {
      for (RecurrentCell b : small) {
        for (RecurrentCell c : large) {
          assertThat(used.between(a, c)).isEqualTo(new EditDistance(Labels.COUNTED).between(a, c));
        }
        assertThat(used.between(b, a)).isEqualTo(new EditDistance(Labels.COUNTED).between(b, a));
      }
    }
  }

  @Test
  void a_few_edits_of_a_large_cell_give_a_small_distance() {
    for (RecurrentCell cell : cells(EditDistance.MAX_NODES, 2, 6)) {
      int[] decisions = cell.architecture().decisions();
      decisions[0] = (decisions[0] + 1) % 4;
      decisions[10] = (decisions[10] + 1) % 4;
      int distance = new EditDistance(Labels.COUNTED).between(cell, RecurrentCell.of(decisions));

      assertThat(distance).isPositive().isLessThanOrEqualTo(2);
    }
  }

  @Test
  void a_cell_with_too_many_nodes_is_rejected() {
    RecurrentCell large = cells(EditDistance.MAX_NODES + 1, 1, 7).get(0);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new EditDistance(Labels.COUNTED).between(RecurrentCell.of(0), large))
        .withMessage("A cell has 17 nodes. Edit distances are computed for at most 16.");
  }
}
