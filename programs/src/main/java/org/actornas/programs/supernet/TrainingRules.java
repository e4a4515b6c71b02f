package org.actornas.programs.supernet;

/**
 * How the program of a supernet trains.
 *
 * @param keepsBest whether a trained model has its {@link BestWeights}, and not its last ones
 * @param rateFactor multiplies each learning rate
 * @param warmUp the minibatches in which the rate of each training rises from 0
 */
public record TrainingRules(boolean keepsBest, float rateFactor, int warmUp) {
  /** The factor on the learning rate after some minibatches. */
  double rateAfter(long minibatches) {
    return rateFactor * Math.min(1, (minibatches + 1.0) / (warmUp + 1));
  }
}
