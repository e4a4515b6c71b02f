package org.actornas.controller.search;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.actornas.controller.policy.PolicyUpdate;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Running totals for the controller steps of an epoch. Immutable.
 *
 * @param best the lowest perplexity of the evaluated cells
 * @param worst the highest perplexity of the evaluated cells
 * @param sums all other sums and counts. A missing key counts as 0
 */
public record EpochStatistics(double best, double worst, Map<Sum, Double> sums) {
  /** The statistics at the start of an epoch. */
  static final EpochStatistics NONE =
      new EpochStatistics(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Map.of());

  /** A sum or a count. */
  public enum Sum {
    EVALUATIONS,
    /** Cells without a finite perplexity. */
    INFINITE,
    /** Architectures whose program failed. */
    FAILED,
    /** The sum of all finite perplexities. */
    PERPLEXITY,
    REWARD,
    ENTROPY,
    STEPS,
    STALENESS,
    IMPORTANCE_WEIGHT,
    UPDATES,
    POLICY_LOSS,
    RECONSTRUCTIONS,
    RECONSTRUCTION_LOSS,
    DROPPED_UPDATES,
    STALE_STEPS,
    /** Programs that were stopped early. Their rewards are not part of {@link #REWARD}. */
    STOPPED
  }

  public EpochStatistics {
    sums = Map.copyOf(sums);
  }

  private EpochStatistics plus(Sum sum, double value) {
    Map<Sum, Double> all = new EnumMap<>(Sum.class);
    all.putAll(sums);
    all.merge(sum, value, Double::sum);
    return new EpochStatistics(best, worst, all);
  }

  /** Adds an architecture. */
  EpochStatistics evaluated(Trial line) {
    if (line.report().isEmpty()) {
      return evaluated(line.perplexity(), line.reward(), line.origin().entropy());
    }
    Report report = line.report().get();
    EpochStatistics more = plus(Sum.EVALUATIONS, 1).plus(Sum.ENTROPY, line.origin().entropy());
    return report.isComplete()
        ? more.plus(Sum.REWARD, report.reward())
        : more.plus(report.hasFailed() ? Sum.FAILED : Sum.STOPPED, 1);
  }

  /** Adds a cell. A perplexity of NaN counts as infinite, as it does in the reward. */
  EpochStatistics evaluated(double measured, double reward, double entropy) {
    double perplexity = Double.isNaN(measured) ? Double.POSITIVE_INFINITY : measured;
    return new EpochStatistics(Math.min(best, perplexity), Math.max(worst, perplexity), sums)
        .plus(Sum.EVALUATIONS, 1)
        .plus(
            Double.isInfinite(perplexity) ? Sum.INFINITE : Sum.PERPLEXITY,
            Double.isInfinite(perplexity) ? 1 : perplexity)
        .plus(Sum.REWARD, reward)
        .plus(Sum.ENTROPY, entropy);
  }

  /**
   * Adds a policy update.
   *
   * @param staleness the number of updates that the policy applied since it sampled the step's
   *     cells
   * @param importanceWeight the mean importance weight of the step's cells
   */
  EpochStatistics updated(PolicyUpdate update, long staleness, double importanceWeight) {
    if (update.outcome() == PolicyUpdate.Outcome.DROPPED_NOT_FINITE) {
      return plus(Sum.DROPPED_UPDATES, 1);
    }
    EpochStatistics more =
        plus(Sum.STEPS, 1)
            .plus(Sum.STALENESS, (double) staleness)
            .plus(Sum.IMPORTANCE_WEIGHT, importanceWeight);
    if (update.applied()) { // a strategy that does not learn has no loss
      more = more.plus(Sum.UPDATES, 1).plus(Sum.POLICY_LOSS, update.policyGradientLoss());
    }
    if (update.reconstructionLoss().isPresent()) {
      more =
          more.plus(Sum.RECONSTRUCTIONS, 1)
              .plus(Sum.RECONSTRUCTION_LOSS, update.reconstructionLoss().getAsDouble());
    }
    return more;
  }

  /** Adds controller steps that were dropped because their rewards came too late. */
  EpochStatistics dropped(int staleSteps) {
    return staleSteps == 0 ? this : plus(Sum.STALE_STEPS, staleSteps);
  }

  int count(Sum of) {
    return sums.getOrDefault(of, 0.0).intValue();
  }

  /** Divides a sum by a count, less some other counts; NaN if nothing is left. */
  double mean(Sum of, Sum counted, Sum... except) {
    return sums.getOrDefault(of, 0.0)
        / (count(counted) - Stream.of(except).mapToInt(this::count).sum());
  }

  /**
   * The mean of all finite perplexities; infinite if there is none. NaN if no cell was evaluated,
   * or if a program evaluates the architectures.
   */
  double meanPerplexity() {
    if (!sums.containsKey(Sum.PERPLEXITY)) {
      return count(Sum.INFINITE) > 0 ? Double.POSITIVE_INFINITY : Double.NaN;
    }
    return mean(Sum.PERPLEXITY, Sum.EVALUATIONS, Sum.INFINITE);
  }

  double meanEntropy() {
    return mean(Sum.ENTROPY, Sum.EVALUATIONS);
  }

  double meanReward() {
    return mean(Sum.REWARD, Sum.EVALUATIONS, Sum.FAILED, Sum.STOPPED);
  }

  OptionalDouble reconstructionLoss() {
    return count(Sum.RECONSTRUCTIONS) == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(mean(Sum.RECONSTRUCTION_LOSS, Sum.RECONSTRUCTIONS));
  }

  double bestPerplexity() {
    return worst == Double.NEGATIVE_INFINITY ? Double.NaN : best;
  }

  double worstPerplexity() {
    return worst == Double.NEGATIVE_INFINITY ? Double.NaN : worst;
  }
}
