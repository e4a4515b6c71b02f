package org.actornas.runs.results;

import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;

/**
 * A summary of an epoch, which may still be running. Each {@link Metric} computes one number from
 * it.
 *
 * @param epoch the number of the epoch, from 1
 * @param learningRate the learning rate of the shared weights
 * @param training the totals for shared training
 * @param statistics the totals for the controller steps
 * @param best the best architecture, as defined by {@code SearchSchedule.best}
 */
public record EpochSummary(
    int epoch,
    double learningRate,
    TrainingTally training,
    EpochStatistics statistics,
    Policy policy,
    Objectives objectives,
    Optional<Trial> best) {

  /**
   * The state of the policy.
   *
   * @param version the number of updates that were applied
   * @param baseline the moving average of the rewards; NaN before the first reward
   * @param bufferSize the number of entries in the memory buffer
   */
  public record Policy(long version, double baseline, int bufferSize) {}

  /** Returns this summary with the {@linkplain ShownObjectives objectives for people}. */
  public EpochSummary shown() {
    Objectives shown = ShownObjectives.of(objectives, best.stream().toList());
    return new EpochSummary(epoch, learningRate, training, statistics, policy, shown, best);
  }

  /** The value of the best architecture; NaN until a complete evaluation meets the constraints. */
  public double bestValue() {
    return best.filter(trial -> trial.result().isComplete())
        // with shared weights, only the final candidates have the numbers of the constraints
        .filter(trial -> !objectives.isResult(trial) || objectives.accepts(trial.result()))
        .map(objectives::of)
        .orElse(Double.NaN);
  }

  /** Turns a cost of the statistics into a value; NaN if the objective is the reward. */
  public double value(double cost) {
    return objectives.main().measuresReward() ? Double.NaN : objectives.main().cost(cost);
  }
}
