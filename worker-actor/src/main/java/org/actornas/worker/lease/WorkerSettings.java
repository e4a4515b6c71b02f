package org.actornas.worker.lease;

import java.time.Duration;

/**
 * How long a worker waits.
 *
 * @param answerTimeout time that the controller or the store has to answer; equals the lease
 *     timeout
 * @param retryDelay time between a failure and the next request for work; doubles with each
 *     consecutive failure
 * @param maxRetryDelay upper limit of the doubled delay
 */
public record WorkerSettings(Duration answerTimeout, Duration retryDelay, Duration maxRetryDelay) {
  Duration delayAfter(int failuresInARow) {
    Duration delay = retryDelay;
    for (int more = 1; more < failuresInARow && delay.compareTo(maxRetryDelay) < 0; more++) {
      delay = delay.multipliedBy(2);
    }
    return delay.compareTo(maxRetryDelay) < 0 ? delay : maxRetryDelay;
  }
}
