package org.actornas.controller.lease;

import java.time.Duration;

/**
 * How long leases may get.
 *
 * @param longest the most minibatches that a lease of an elastic round may grow to
 * @param time the usual limit on a lease of the final stage; 0 if leases do not follow times
 * @param longestAlone the most minibatches in a single worker's lease of shared training, if they
 *     do
 * @param longestOnGpu the most minibatches in a GPU's lease of shared training; 0 if it never grows
 * @param expectsGpus whether the workers will be GPUs, as far as is known before they join
 */
public record LeaseLengths(
    int longest, Duration time, int longestAlone, int longestOnGpu, boolean expectsGpus) {
  /** A GPU takes a few seconds for so many minibatches. */
  public static final int ON_GPU = 500;

  /** A lease should last this many times as long as the work between two leases. */
  public static final double STEPS_PER_GAP = 30;

  public LeaseLengths(int longest, Duration time, int longestAlone) {
    this(longest, time, longestAlone, 0, false);
  }

  public boolean followTime() {
    return !time.isZero();
  }
}
