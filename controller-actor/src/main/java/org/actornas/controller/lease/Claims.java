package org.actornas.controller.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.actornas.protocol.work.Claim;

/**
 * Reserves the trials that workers have kept running since the last leader ended. Times are
 * nanoseconds from a monotonic clock.
 */
final class Claims {
  /** A worker node finds a restarted core node within seconds, and then prepares. */
  private static final Duration PATIENCE = Duration.ofSeconds(45);

  private final Map<Long, String> workers = new HashMap<>();
  private boolean isAnyBack;
  private long deadline;

  void reserve(List<Claim> claims, long now) {
    claims.forEach(claim -> workers.put(claim.task(), claim.worker()));
    deadline = now + PATIENCE.toNanos();
  }

  /** Whether a worker may take a task. A worker with a claim takes no other task first. */
  boolean allows(String worker, long task, long now) {
    if (!isPending(now)) {
      return true;
    }
    return workers.containsKey(task)
        ? worker.equals(workers.get(task))
        : !workers.containsValue(worker);
  }

  /** Lets the time for the workers begin anew, unless it is over. */
  void postpone(long now) {
    deadline = isPending(now) ? now + PATIENCE.toNanos() : deadline;
  }

  boolean has(String worker, long task) {
    return worker.equals(workers.get(task));
  }

  void leased(long task) {
    isAnyBack |= workers.remove(task) != null;
  }

  /**
   * If no worker comes back, the trials go on in their order, so that one worker's search repeats.
   */
  boolean holdsNewTrials(long now) {
    return isPending(now) && !isAnyBack;
  }

  /** When the claims expire; empty if none is left. */
  LongStream deadline() {
    return workers.isEmpty() ? LongStream.empty() : LongStream.of(deadline);
  }

  boolean isPending(long now) {
    return !workers.isEmpty() && now - deadline < 0;
  }
}
