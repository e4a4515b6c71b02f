package org.actornas.protocol.weights;

import java.util.List;

/**
 * What the store's outer optimizer remembers between rounds.
 *
 * @param moments the momentum of each block that a round has changed
 */
public record OptimizerState(List<BlockValue> moments, Trend trend) {
  /** The state before the first round. */
  public static final OptimizerState NEW = new OptimizerState(List.of(), Trend.NEW);

  /** The state of an optimizer that applies each round as it is. */
  public static final OptimizerState WITHOUT_MOMENTUM =
      new OptimizerState(List.of(), new Trend(Double.NaN, Double.NaN, Double.NaN, 0, 0));

  public OptimizerState {
    moments = List.copyOf(moments);
  }

  /**
   * The course of the training loss, which shows whether the momentum is too high.
   *
   * @param first the loss of the first round; NaN before it
   * @param recent the moving average of the loss
   * @param best the lowest value of that average
   * @param strength the share of the usual momentum that the optimizer still uses
   * @param grace the number of rounds that the loss may still take to recover
   */
  public record Trend(double first, double recent, double best, double strength, int grace) {
    public static final Trend NEW = new Trend(Double.NaN, Double.NaN, Double.NaN, 1, 0);
  }
}
