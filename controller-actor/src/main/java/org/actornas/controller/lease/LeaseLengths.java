package org.actornas.controller.lease;

import java.time.Duration;

/**
 * How long leases may get.
 *
 * @param longest the most minibatches that a lease of an elastic round may grow to
 * @param time the usual limit on a lease of the final stage; 0 if leases do not follow times
 * @param longestAlone the most minibatches in a single worker's lease of shared training, if they
 *     do
 */
public record LeaseLengths(int longest, Duration time, int longestAlone) {
  /** A lease should last this many times as long as the work between two leases. */
  public static final double STEPS_PER_GAP = 30;

  public boolean followTime() {
    return !time.isZero();
  }
}
