package org.actornas.cluster;

import java.time.Duration;

/**
 * Computes the delay until the next attempt to lead a search. The delay grows with each failure.
 */
final class Retries {
  static final Duration FIRST = Duration.ofSeconds(2);
  static final Duration LAST = Duration.ofMinutes(1);

  /** How many times the delay may double. */
  private static final int DOUBLINGS = 5;

  private String trouble = "";
  private int count;

  /** Resets the delay after a success. */
  void clear() {
    trouble = "";
    count = 0;
  }

  /** Notes a failure. Returns the delay until the next attempt. */
  Duration after(String reason) {
    trouble = reason;
    Duration delay = FIRST.multipliedBy(1L << Math.min(count, DOUBLINGS));
    count++;
    return delay.compareTo(LAST) < 0 ? delay : LAST;
  }

  /** The reason for the last failure; empty after a success. */
  String trouble() {
    return trouble;
  }
}
