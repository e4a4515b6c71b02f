package org.actornas.search;

import org.actornas.runs.RemainingTime;

/** Estimates of the remaining time, for tests in other packages. */
public final class Estimates {
  private Estimates() {}

  /** The estimate for a search that ends with its last epoch. */
  public static RemainingTime withoutCandidates() {
    return new RemainingTime(0, 0);
  }
}
