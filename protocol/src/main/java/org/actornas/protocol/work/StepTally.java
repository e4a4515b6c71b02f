package org.actornas.protocol.work;

import java.time.Duration;

/**
 * The steps of a model's training that one worker has taken since its last tally.
 *
 * @param minibatches the position in the training after them
 * @param tokens 0 if the problem reads none
 * @param loss their mean loss
 * @param rate the learning rate of the last one; NaN if only the user's program knows it
 * @param waiting the time in which the worker has waited for the mean of its team
 */
public record StepTally(
    long minibatches,
    int steps,
    long tokens,
    double loss,
    double rate,
    Duration computing,
    Duration waiting) {

  public Duration time() {
    return computing.plus(waiting);
  }
}
