package org.actornas.runs.results;

import org.actornas.protocol.work.Outcome;

/**
 * Running totals for the shared training of an epoch.
 *
 * @param minibatches the number of minibatches that were computed
 * @param dropped the number of minibatches that were not applied, because loss or gradient was not
 *     finite
 * @param lossSum the sum of the losses of the applied minibatches, in nats per token
 */
public record TrainingTally(int minibatches, int dropped, double lossSum) {
  public static final TrainingTally NONE = new TrainingTally(0, 0, 0);

  public TrainingTally plus(Outcome.Trained outcome) {
    int applied = outcome.minibatches() - outcome.dropped();
    return new TrainingTally(
        minibatches + outcome.minibatches(),
        dropped + outcome.dropped(),
        applied > 0 ? lossSum + outcome.loss() * applied : lossSum);
  }

  /** Returns the mean loss of the minibatches that were applied; NaN if none was. */
  public double loss() {
    return lossSum / (minibatches - dropped);
  }
}
