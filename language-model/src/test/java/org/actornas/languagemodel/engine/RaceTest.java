package org.actornas.languagemodel.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RaceTest {
  /**
   * The base loss of each minibatch. Some minibatches are harder than others, whatever the cell.
   */
  private static final double[] TEXT = {9, 5, 7, 4, 8, 6, 9, 5, 7, 6};

  @Test
  void a_cell_that_cannot_win_is_dropped_and_its_loss_is_estimated() {
    Race race = run(text(0.1, -0.1), text(2.2, 1.8), text(0, 0));

    assertThat(race.next(0)).isEqualTo(TEXT.length);
    assertThat(race.next(1)).isEqualTo(4);
    assertThat(race.next(2)).isEqualTo(TEXT.length);
    assertThat(race.loss(1)).isCloseTo(66 + 20, within(1e-9));
  }

  @Test
  void cells_that_differ_less_than_their_minibatches_are_scored_on_the_whole_text() {
    double[] late = text(0.5, -0.4);
    late[9] -= 1;

    Race race = run(text(0, 0), late, text(0.01, 0));

    assertThat(race.loss(0)).isEqualTo(66);
    assertThat(race.loss(1)).isCloseTo(65.5, within(1e-9));
  }

  @Test
  void a_cell_without_a_finite_loss_is_dropped_at_once() {
    Race race = run(text(Double.NaN, 0), text(0, 0), text(Double.POSITIVE_INFINITY, 0));

    assertThat(List.of(race.next(0), race.next(1), race.next(2))).containsExactly(1, 10, 1);
    assertThat(race.loss(0)).isNaN();
    assertThat(race.loss(2)).isInfinite();
    assertThat(run(text(Double.NaN, 0)).loss(0)).isNaN();
  }

  @Test
  void a_text_of_few_minibatches_is_scored_as_a_whole() {
    Race race = run(new double[] {1, 2, 3}, new double[] {101, 112, 193}, new double[] {2, 3, 4});

    assertThat(race.loss(1)).isEqualTo(406);
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, Double.POSITIVE_INFINITY, 1_000})
  void a_leader_that_diverges_late_does_not_change_the_losses_of_other_cells(double lastLoss) {
    double[] leader = text(0, 0);
    leader[9] = lastLoss;

    Race race = run(leader, text(1, 1), text(2, 2));

    assertThat(List.of(race.loss(0), race.loss(1), race.loss(2)))
        .containsExactly(60 + lastLoss, 76.0, 86.0);
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, 1_000, 1e30})
  void a_dropped_cell_returns_if_all_better_cells_diverge(double loss) {
    double[] diverging = text(0, 0);
    diverging[8] = loss;

    Race race = run(diverging, diverging, text(2, 2));

    assertThat(race.next(2)).isEqualTo(TEXT.length);
    assertThat(race.loss(2)).isEqualTo(86);
  }

  @Test
  void a_short_last_minibatch_has_less_weight_in_an_estimate() {
    int[] tokens = {2, 2, 2, 2, 2, 2, 2, 2, 2, 1};

    Race race = run(tokens, text(0, 0), text(1, 1), text(2, 2));

    assertThat(race.loss(2)).isEqualTo(66 + 19);
  }

  @Test
  void only_a_cell_with_no_higher_handicap_drops_another() {
    double[] fast = text(3, 3);
    fast[9] += 5;
    int[] tokens = IntStream.generate(() -> 1).limit(TEXT.length).toArray();

    Race race =
        run(
            new Race(new double[] {9, 9, 9, 1, 1, 2}, tokens),
            text(0, 0),
            text(1, 1),
            text(2, 2),
            fast,
            text(4, 4),
            text(5, 5));

    assertThat(IntStream.range(0, 6).map(race::next)).containsExactly(10, 10, 4, 10, 10, 4);
    assertThat(race.loss(5)).isEqualTo(race.loss(3) + 20);
  }

  /** Returns {@link #TEXT} with one offset added at even indices and another at odd indices. */
  private static double[] text(double even, double odd) {
    double[] losses = TEXT.clone();
    for (int i = 0; i < losses.length; i++) {
      losses[i] += i % 2 == 0 ? even : odd;
    }
    return losses;
  }

  private static Race run(double[]... losses) {
    return run(IntStream.generate(() -> 1).limit(losses[0].length).toArray(), losses);
  }

  private static Race run(int[] tokens, double[]... losses) {
    return run(new Race(losses.length, tokens), losses);
  }

  private static Race run(Race race, double[]... losses) {
    for (List<Integer> round = race.round(); !round.isEmpty(); round = race.round()) {
      round.forEach(cell -> race.add(cell, losses[cell][race.next(cell)]));
    }
    return race;
  }
}
