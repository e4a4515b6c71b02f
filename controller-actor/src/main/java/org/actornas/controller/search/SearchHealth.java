package org.actornas.controller.search;

import org.actornas.controller.search.EpochStatistics.Sum;
import org.actornas.protocol.status.Quality;

/**
 * Warns when cells of a search diverge, and when its policy collapses. The warning is not repeated
 * while the policy stays collapsed or all cells keep diverging.
 */
public final class SearchHealth {
  /**
   * The policy has collapsed if its entropy for a cell is below this number of nats. The most
   * likely cell then has a probability of at least exp(-0.1), which is 90 %.
   */
  private static final double COLLAPSED = 0.1;

  private final SearchLog log;
  private final int vocabulary;
  private boolean isDiverged;
  private boolean isCollapsed;

  SearchHealth(SearchLog log, int vocabulary) {
    this.log = log;
    this.vocabulary = vocabulary;
  }

  /** Whether a policy with this entropy samples the same cell at least 90 % of the time. */
  public static boolean hasCollapsed(double entropy) {
    return entropy < COLLAPSED;
  }

  void epochEnded(EpochSummary epoch) {
    EpochStatistics statistics = epoch.statistics();
    if (statistics.count(Sum.EVALUATIONS) == 0) {
      return;
    }
    boolean hasPerplexities = !Double.isNaN(statistics.bestPerplexity());
    boolean diverges =
        hasPerplexities && Quality.isGuessing(statistics.bestPerplexity(), vocabulary);
    if (diverges && !isDiverged) {
      log.searchDiverged(epoch.epoch(), statistics.bestPerplexity(), vocabulary);
    } else if (!diverges && statistics.count(Sum.INFINITE) > 0) {
      log.cellsDiverged(epoch.epoch(), statistics);
    }
    isDiverged = diverges;
    sampled(epoch.epoch(), statistics.meanEntropy());
  }

  /**
   * Checks the entropy of the policy after it has sampled cells.
   *
   * @param entropy the mean entropy of the cells, in nats
   */
  void sampled(int epoch, double entropy) {
    boolean collapses = hasCollapsed(entropy);
    if (collapses && !isCollapsed) {
      log.policyCollapsed(epoch, entropy);
    }
    isCollapsed = collapses;
  }
}
