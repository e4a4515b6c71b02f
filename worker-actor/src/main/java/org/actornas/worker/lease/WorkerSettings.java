package org.actornas.worker.lease;

import java.time.Duration;

/**
 * A worker's timeout and retry delays.
 *
 * @param answerTimeout how long to wait for an answer from the controller or the store; equals the
 *     lease timeout
 * @param retryDelay the time between a failure and the next request for work. It doubles with each
 *     consecutive failure
 * @param maxRetryDelay the upper limit of the retry delay
 * @param warmsUp whether the engine compiles its steps before the first request for work
 */
public record WorkerSettings(
    Duration answerTimeout, Duration retryDelay, Duration maxRetryDelay, boolean warmsUp) {
  public WorkerSettings(Duration answerTimeout, Duration retryDelay, Duration maxRetryDelay) {
    this(answerTimeout, retryDelay, maxRetryDelay, false);
  }

  public WorkerSettings warmingUp(boolean isWanted) {
    return new WorkerSettings(answerTimeout, retryDelay, maxRetryDelay, isWanted);
  }

  Duration delayAfter(int failuresInARow) {
    Duration delay = retryDelay;
    for (int more = 1; more < failuresInARow && delay.compareTo(maxRetryDelay) < 0; more++) {
      delay = delay.multipliedBy(2);
    }
    return delay.compareTo(maxRetryDelay) < 0 ? delay : maxRetryDelay;
  }
}
