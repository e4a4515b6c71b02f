package org.actornas.analysis.evidence;

/** One row of epochs.csv. See docs/files.md for the columns. */
public record EpochPoint(
    int epoch,
    double trainPerplexity,
    double meanPerplexity,
    double meanReward,
    double baseline,
    double meanEntropy,
    Losses losses) {

  /** The mean losses of the policy updates. A loss is NaN if no update computed it. */
  public record Losses(double policy, double reconstruction) {}
}
