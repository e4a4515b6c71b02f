package org.actornas.controller.lease;

import java.time.Duration;
import org.actornas.controller.team.TeamRules;

/** Settings whose leases do not follow times. */
public final class SmallParallelism {

  private SmallParallelism() {}

  /** Has no compression, and each model of the finals has one worker. */
  public static Parallelism of(int size, int limit, boolean usesRoundsAlone, int longestLease) {
    return of(size, limit, usesRoundsAlone, longestLease, false, 0, new TeamRules(1, false, 0));
  }

  public static Parallelism of(
      int size,
      int limit,
      boolean usesRoundsAlone,
      int longestLease,
      boolean compresses,
      long weightsBytes,
      TeamRules teams) {
    return new Parallelism(
        size,
        limit,
        usesRoundsAlone,
        new LeaseLengths(longestLease, Duration.ZERO, 0),
        compresses,
        weightsBytes,
        teams);
  }
}
