package org.actornas.analysis.evidence;

/**
 * One row of epochs.csv. See docs/files.md for the columns.
 *
 * @param training how well the shared weights fit their training data; less is better
 * @param meanValue the mean of the objective under the shared weights
 */
public record EpochPoint(
    int epoch,
    double training,
    double meanValue,
    double meanReward,
    double baseline,
    double meanEntropy,
    Losses losses) {

  /** The mean losses of the policy updates. A loss is NaN if no update computed it. */
  public record Losses(double policy, double reconstruction) {}
}
