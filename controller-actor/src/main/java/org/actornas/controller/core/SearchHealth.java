package org.actornas.controller.core;

import java.util.OptionalDouble;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochStatistics.Sum;
import org.actornas.runs.results.EpochSummary;

/**
 * Warns when cells of a search diverge, and when its policy collapses. The warning is not repeated
 * while the policy stays collapsed or all cells keep diverging.
 */
public final class SearchHealth {

  /** The share by which a value must beat guessing, because rounding can improve it a little. */
  private static final double ROUNDING = 1e-3;

  private final SearchLog log;
  private final OptionalDouble guessing;
  private final Remedy ifDiverged;
  private boolean isDiverged;
  private boolean isCollapsed;

  /** Stays false if the search space has only one architecture. */
  private boolean hasChoice;

  /**
   * @param guessing the value that mere guessing reaches; empty if it is unknown
   */
  SearchHealth(SearchLog log, OptionalDouble guessing, Remedy ifDiverged) {
    this.log = log;
    this.ifDiverged = ifDiverged;
    this.guessing = guessing;
  }

  void epochEnded(EpochSummary epoch) {
    EpochStatistics statistics = epoch.statistics();
    if (statistics.count(Sum.EVALUATIONS) == 0) {
      return;
    }
    boolean diverges = statistics.bestCost() >= guessingCost(epoch.objectives().main());
    if (diverges && !isDiverged) {
      log.searchDiverged(epoch, guessing, ifDiverged);
    } else if (!diverges && statistics.count(Sum.INFINITE) > 0) {
      log.cellsDiverged(epoch.epoch(), statistics);
    }
    isDiverged = diverges;
    sampled(epoch.epoch(), statistics.meanEntropy());
  }

  private double guessingCost(Objective objective) {
    return guessing.stream()
        .map(value -> objective.cost(value) - ROUNDING * Math.abs(value))
        .findFirst()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /**
   * Checks the entropy of the policy after it has sampled cells.
   *
   * @param entropy the mean entropy of the cells, in nats
   */
  void sampled(int epoch, double entropy) {
    hasChoice |= entropy > 0;
    boolean collapses = hasChoice && EpochStatistics.hasCollapsed(entropy);
    if (collapses && !isCollapsed) {
      log.policyCollapsed(epoch, entropy);
    }
    isCollapsed = collapses;
  }
}
