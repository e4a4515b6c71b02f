package org.actornas.cluster;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.actornas.protocol.cluster.NodeLoad;

/**
 * Computes the load of a node from regular readings of its counters. The load is a mean over the
 * last 20 seconds.
 */
final class LoadMeter {
  /**
   * The number of intervals between readings that the mean covers. A node reads its counters every
   * 2 seconds.
   */
  private static final int INTERVALS = 10;

  /**
   * The counters of a node at one time.
   *
   * @param nanos the time of a monotonic clock
   * @param busyNanos the time that each worker has spent computing
   * @param bytes the size of the weights that the workers have pulled and pushed
   */
  record Reading(long nanos, List<Long> busyNanos, double bytes) {}

  private final Deque<Reading> readings = new ArrayDeque<>();

  /**
   * Adds a reading. Returns the mean load since the oldest retained reading; empty for the first
   * reading.
   */
  Optional<NodeLoad> load(Reading now) {
    readings.addLast(now);
    if (readings.size() > INTERVALS + 1) {
      readings.removeFirst();
    }
    Reading then = readings.getFirst();
    double nanos = now.nanos() - then.nanos();
    return nanos <= 0
        ? Optional.empty()
        : Optional.of(
            new NodeLoad(
                IntStream.range(0, now.busyNanos().size())
                    .mapToObj(i -> (now.busyNanos().get(i) - then.busyNanos().get(i)) / nanos)
                    // clamp the busy fraction to [0, 1], because readings are inexact
                    .map(share -> Math.min(1, Math.max(0, share)))
                    .toList(),
                (now.bytes() - then.bytes()) * TimeUnit.SECONDS.toNanos(1) / nanos));
  }
}
