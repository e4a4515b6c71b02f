package org.actornas.protocol.status;

import org.actornas.protocol.log.Labelled;

/**
 * What limits the speed of a search, measured over the current and the previous epoch.
 *
 * @param computing the share of their time that the workers compute, from 0 to 1
 */
public record Limit(Cause cause, double computing) {
  /** What the workers spend their time on. */
  public enum Cause implements Labelled {
    COMPUTING("Another worker would help if it has a device or a core of its own."),
    TRANSFER(
        "They wait for weights to be moved and merged. Another worker would not help, but longer leases or a faster network or core node would."),
    POLICY(
        "They wait for the policy. Another worker would not help, but a faster core node would."),
    TRAIN_AT_ONCE("Another worker would help only with a higher workers.train-at-once."),
    FEW_TASKS("There are no more tasks at a time than workers. Another worker would not help."),
    SLOWEST_WORKER("They wait for the slowest of them. Another worker would help little.");

    private final String advice;

    Cause(String advice) {
      this.advice = advice;
    }
  }

  /** Whether the search would end sooner with one more worker. */
  public boolean anotherWorkerHelps() {
    return cause == Cause.COMPUTING;
  }

  /** Explains the limit to a user, in whole sentences. */
  public String text() {
    return "The workers compute " + Math.round(100 * computing) + " % of the time. " + cause.advice;
  }
}
