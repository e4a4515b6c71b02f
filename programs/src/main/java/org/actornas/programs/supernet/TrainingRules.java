package org.actornas.programs.supernet;

/**
 * How the program of a supernet trains.
 *
 * @param keepsBest whether a trained model has its {@link BestWeights}, and not its last ones
 * @param rateFactor multiplies each learning rate
 * @param warmUp the minibatches in which the rate of each training rises from 0
 * @param uniformShare the share of the shared training in which all options take turns
 * @param designs whether simple designs and their mixtures enter the finals
 */
public record TrainingRules(
    boolean keepsBest, float rateFactor, int warmUp, float uniformShare, boolean designs) {
  /** The factor on the learning rate after some minibatches. */
  double rateAfter(long minibatches) {
    return rateFactor * Math.min(1, (minibatches + 1.0) / (warmUp + 1));
  }
}
