package org.actornas.cluster;

import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The number of workers that a search has a claim to. It rises at once and falls late, because a
 * node that changes its search pulls all weights. So a short phase with few tasks moves no node.
 */
final class Demand {
  private static final long MEMORY = Duration.ofMinutes(1).toNanos();

  /** The monotonic time of the last report of each number. */
  private final NavigableMap<Integer, Long> reported = new TreeMap<>();

  void report(int workers, long nanos) {
    reported.put(workers, nanos);
    reported.values().removeIf(then -> nanos - then > MEMORY);
  }

  /** The highest recent report, and at least 1. */
  int workers() {
    return reported.isEmpty() ? 1 : Math.max(1, reported.lastKey());
  }
}
