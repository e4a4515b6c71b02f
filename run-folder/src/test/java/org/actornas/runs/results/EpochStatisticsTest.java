package org.actornas.runs.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.results.EpochStatistics.Sum;
import org.junit.jupiter.api.Test;

class EpochStatisticsTest {
  private EpochStatistics statistics = EpochStatistics.NONE;

  @Test
  void the_train_loss_is_the_mean_over_minibatches_that_were_applied() {
    TrainingTally training =
        TrainingTally.NONE
            .plus(trained(4.0, 3, 0))
            .plus(trained(2.0, 4, 3))
            .plus(trained(Double.NaN, 2, 2));

    assertThat(training.loss()).isEqualTo((3 * 4.0 + 2.0) / 4);
    assertThat(training.minibatches()).isEqualTo(9);
    assertThat(training.dropped()).isEqualTo(5);
  }

  @Test
  void staleness_and_weights_are_means_over_the_steps_that_were_learned_from() {
    PolicyUpdate update = update(PolicyUpdate.Outcome.APPLIED, 1, OptionalDouble.empty());
    statistics = statistics.updated(update, 0, 1).updated(update, 3, 0.5).dropped(2);

    assertThat(statistics.mean(Sum.STALENESS, Sum.STEPS)).isEqualTo(1.5);
    assertThat(statistics.mean(Sum.IMPORTANCE_WEIGHT, Sum.STEPS)).isEqualTo(0.75);
    assertThat(statistics.count(Sum.STALE_STEPS)).isEqualTo(2);
  }

  @Test
  void evaluations_have_a_mean_a_best_and_a_worst() {
    statistics =
        statistics
            .evaluated(trial(100, 0.8, 3), Objectives.PERPLEXITY)
            .evaluated(trial(50, 1.6, 5), Objectives.PERPLEXITY);

    assertThat(statistics.count(Sum.EVALUATIONS)).isEqualTo(2);
    assertThat(statistics.meanCost()).isEqualTo(75);
    assertThat(statistics.bestCost()).isEqualTo(50);
    assertThat(statistics.worstCost()).isEqualTo(100);
    assertThat(statistics.meanReward()).isEqualTo((0.8 + 1.6) / 2);
    assertThat(statistics.meanEntropy()).isEqualTo(4);
  }

  @Test
  void the_mean_leaves_out_cells_without_a_finite_perplexity_and_counts_them() {
    statistics = statistics.evaluated(trial(Double.NaN, 0, 3), Objectives.PERPLEXITY);
    assertThat(statistics.meanCost()).isInfinite();

    statistics = statistics.evaluated(trial(50, 1.6, 3), Objectives.PERPLEXITY);

    assertThat(statistics.bestCost()).isEqualTo(50);
    assertThat(statistics.worstCost()).isInfinite();
    assertThat(statistics.meanCost()).isEqualTo(50);
    assertThat(statistics.count(Sum.INFINITE)).isEqualTo(1);
  }

  @Test
  void policy_losses_are_means_over_the_updates_that_were_applied() {
    statistics =
        statistics
            .updated(update(PolicyUpdate.Outcome.APPLIED, 1, OptionalDouble.empty()), 0, 1)
            .updated(update(PolicyUpdate.Outcome.APPLIED, 3, OptionalDouble.of(20)), 0, 1)
            .updated(
                update(PolicyUpdate.Outcome.DROPPED_NOT_FINITE, Double.NaN, OptionalDouble.of(99)),
                0,
                1)
            .updated(
                update(PolicyUpdate.Outcome.NOTHING_TO_LEARN, 0, OptionalDouble.empty()), 0, 1);

    assertThat(statistics.mean(Sum.POLICY_LOSS, Sum.UPDATES)).isEqualTo(2);
    assertThat(statistics.reconstructionLoss()).hasValue(20);
    assertThat(statistics.count(Sum.DROPPED_UPDATES)).isEqualTo(1);
  }

  @Test
  void a_mean_over_nothing_is_nan() {
    assertThat(
            new double[] {
              TrainingTally.NONE.loss(),
              statistics.meanCost(),
              statistics.bestCost(),
              statistics.worstCost(),
              statistics.mean(Sum.POLICY_LOSS, Sum.UPDATES)
            })
        .containsOnly(Double.NaN);
    assertThat(statistics.reconstructionLoss()).isEmpty();
  }

  private static Outcome.Trained trained(double loss, int minibatches, int dropped) {
    return new Outcome.Trained(loss, minibatches, dropped, new StreamCursor(0, 0, new float[0]));
  }

  private static PolicyUpdate update(
      PolicyUpdate.Outcome outcome, double loss, OptionalDouble reconstruction) {
    return new PolicyUpdate(outcome, loss, reconstruction, 3, 1);
  }

  private static Trial trial(double perplexity, double reward, double entropy) {
    return new Trial(
        new Trial.Position(Phase.CONTROLLER, 1, 0),
        Architecture.of(0),
        Objective.PERPLEXITY.report(perplexity, reward),
        new Trial.Origin(entropy, "w", 0, 0));
  }
}
