package org.actornas.analysis.evidence;

/** Values of a row of epochs.csv. docs/files.md describes each column. */
public record EpochPoint(
    int epoch,
    double trainPerplexity,
    double meanPerplexity,
    double meanReward,
    double baseline,
    double meanEntropy,
    Losses losses) {

  /** The mean losses of the policy updates. A loss that no update had is NaN. */
  public record Losses(double policy, double reconstruction) {}
}
