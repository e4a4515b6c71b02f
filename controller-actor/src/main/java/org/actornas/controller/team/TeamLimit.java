package org.actornas.controller.team;

import org.actornas.protocol.work.DataParallel;

/**
 * Halves the teams of the finals if their workers wait so long for each other that smaller teams
 * would be faster. Teams that average their gradients first change to averaging their weights,
 * which they do less often. A limit is lifted after a while, because the link may have recovered.
 */
final class TeamLimit {
  /** One lease may be slow because a teammate's program was starting. */
  private static final int STRIKES = 2;

  /** Averaged gradients give a better model, which is worth this factor in time. */
  private static final double WORTH_OF_GRADIENTS = 1.5;

  /** A limit lasts about this many times as long as a lease without it has taken. */
  private static final int LASTING = 40;

  private double leasesLeft;
  private int most = Integer.MAX_VALUE;
  private int strikes;
  private boolean allowsGradients = true;

  boolean allowsGradients() {
    return allowsGradients;
  }

  /** The most workers of a team. */
  int most() {
    return most;
  }

  /**
   * @param overhead how long the lease's holder has waited, as a multiple of its other time
   */
  void finished(int workers, int period, double overhead) {
    if (leasesLeft > 0 && --leasesLeft <= 0) {
      lift();
    }
    if (workers == 1) {
      return;
    }
    int half = workers / 2;
    boolean ofGradients = period == DataParallel.EVERY_STEP;
    double otherwise =
        ofGradients
            ? WORTH_OF_GRADIENTS * DataParallel.cost(workers)
            : DataParallel.cost(half) * (half == 1 ? 1 : 1 + overhead / 2);
    strikes = otherwise < DataParallel.cost(workers, period) * (1 + overhead) ? strikes + 1 : 0;
    if (strikes == STRIKES) {
      most = ofGradients ? most : Math.min(most, half);
      allowsGradients = false;
      strikes = 0;
      leasesLeft += LASTING * (1 + overhead);
    }
  }

  void lift() {
    leasesLeft = 0;
    allowsGradients = true;
    most = Integer.MAX_VALUE;
  }
}
