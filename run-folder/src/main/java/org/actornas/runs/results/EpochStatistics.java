package org.actornas.runs.results;

import java.util.EnumMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;

/**
 * Running totals for the controller steps of an epoch. Immutable.
 *
 * @param best the lowest {@linkplain Objectives#cost cost} of a complete trial
 * @param worst the highest cost of a complete trial
 * @param sums all other sums and counts. A missing key counts as 0
 */
public record EpochStatistics(double best, double worst, Map<Sum, Double> sums) {
  /** The statistics at the start of an epoch. */
  public static final EpochStatistics NONE =
      new EpochStatistics(Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Map.of());

  /**
   * The policy has collapsed if its entropy for a cell is below this number of nats. The most
   * likely cell then has a probability of at least exp(-0.1), which is 90 %.
   */
  private static final double COLLAPSED = 0.1;

  /** A sum or a count. */
  public enum Sum {
    EVALUATIONS,
    /** Complete trials without a finite value. */
    INFINITE,
    /** Architectures whose program failed. */
    FAILED,
    /** The sum of all finite costs. */
    COST,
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

  /** Adds a trial. */
  public EpochStatistics evaluated(Trial trial, Objectives objectives) {
    EpochStatistics more = plus(Sum.EVALUATIONS, 1).plus(Sum.ENTROPY, trial.origin().entropy());
    if (!trial.result().isComplete()) {
      return more.plus(trial.result().hasFailed() ? Sum.FAILED : Sum.STOPPED, 1);
    }
    double cost = objectives.cost(trial);
    more = Double.isInfinite(cost) ? more.plus(Sum.INFINITE, 1) : more.plus(Sum.COST, cost);
    return new EpochStatistics(Math.min(best, cost), Math.max(worst, cost), more.sums)
        .plus(Sum.REWARD, trial.reward());
  }

  /**
   * Adds a policy update.
   *
   * @param staleness the number of updates that the policy applied since it sampled the step's
   *     cells
   * @param importanceWeight the mean importance weight of the step's cells
   */
  public EpochStatistics updated(PolicyUpdate update, long staleness, double importanceWeight) {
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
  public EpochStatistics dropped(int staleSteps) {
    return staleSteps == 0 ? this : plus(Sum.STALE_STEPS, staleSteps);
  }

  public int count(Sum of) {
    return sums.getOrDefault(of, 0.0).intValue();
  }

  /** Divides a sum by a count, less some other counts; NaN if nothing is left. */
  public double mean(Sum of, Sum counted, Sum... except) {
    return sums.getOrDefault(of, 0.0)
        / (count(counted) - Stream.of(except).mapToInt(this::count).sum());
  }

  /** The mean of all finite costs; infinite if there is none, and NaN without a complete trial. */
  double meanCost() {
    if (!sums.containsKey(Sum.COST)) {
      return count(Sum.INFINITE) > 0 ? Double.POSITIVE_INFINITY : Double.NaN;
    }
    return mean(Sum.COST, Sum.EVALUATIONS, Sum.INFINITE, Sum.FAILED, Sum.STOPPED);
  }

  public double meanEntropy() {
    return mean(Sum.ENTROPY, Sum.EVALUATIONS);
  }

  double meanReward() {
    return mean(Sum.REWARD, Sum.EVALUATIONS, Sum.FAILED, Sum.STOPPED);
  }

  public OptionalDouble reconstructionLoss() {
    return count(Sum.RECONSTRUCTIONS) == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(mean(Sum.RECONSTRUCTION_LOSS, Sum.RECONSTRUCTIONS));
  }

  public double bestCost() {
    return worst == Double.NEGATIVE_INFINITY ? Double.NaN : best;
  }

  double worstCost() {
    return worst == Double.NEGATIVE_INFINITY ? Double.NaN : worst;
  }

  /** Whether a policy with this entropy samples the same cell at least 90 % of the time. */
  public static boolean hasCollapsed(double entropy) {
    return entropy < COLLAPSED;
  }
}
