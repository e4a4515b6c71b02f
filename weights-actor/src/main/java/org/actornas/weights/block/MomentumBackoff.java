package org.actornas.weights.block;

import org.actornas.protocol.weights.OptimizerState;

/**
 * Notices when momentum makes training diverge, and halves its strength. Training diverges if the
 * moving average of the loss has given back a quarter of its progress, and a tenth of its best
 * value. A loss that is not finite counts as far above that.
 */
final class MomentumBackoff {
  private static final double DECAY = 0.75;
  private static final double OF_PROGRESS = 0.25;
  private static final double OF_BEST = 0.1;

  /** The number of rounds that the loss gets to recover before the strength is halved again. */
  private static final int GRACE = 20;

  /** A lower strength becomes 0, after which there is nothing left to halve. */
  private static final double WEAKEST = 0.1;

  private MomentumBackoff() {}

  /** Returns the trend after a round with this mean loss. */
  static OptimizerState.Trend after(OptimizerState.Trend trend, double loss) {
    if (Double.isNaN(trend.first())) {
      return Double.isFinite(loss)
          ? new OptimizerState.Trend(loss, loss, loss, trend.strength(), 0)
          : trend;
    }
    double margin =
        Math.max(OF_PROGRESS * (trend.first() - trend.best()), OF_BEST * Math.abs(trend.best()));
    // One unlucky round must not cause a backoff, so it counts at most as twice the margin.
    double highest = trend.best() + 2 * margin;
    double recent =
        DECAY * trend.recent()
            + (1 - DECAY) * (Double.isFinite(loss) ? Math.min(loss, highest) : highest);
    double best = Math.min(trend.best(), recent);
    if (recent <= best + margin || trend.grace() > 0 || trend.strength() == 0) {
      return new OptimizerState.Trend(
          trend.first(), recent, best, trend.strength(), Math.max(0, trend.grace() - 1));
    }
    double half = trend.strength() / 2;
    return new OptimizerState.Trend(trend.first(), recent, best, half < WEAKEST ? 0 : half, GRACE);
  }
}
