package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the workers for which their teammates in the finals wait. A slow worker sits out some
 * leases, and is then tried again. Times are nanoseconds from a monotonic clock.
 */
final class TeamSpeeds {
  /** A worker is slow if it computes this many times as long as the fastest of its team. */
  private static final double SLOW = 2;

  /** One lease may be slow because a worker's program was starting. */
  private static final int STRIKES = 2;

  /** A worker that is n times as slow as its team sits out n times this many leases. */
  private static final int REST = 8;

  private final Map<Long, Timing> open = new HashMap<>();
  private final Map<String, Integer> strikes = new HashMap<>();

  /** The number of leases that each slow worker still sits out. */
  private final Map<String, Integer> resting = new HashMap<>();

  private static final class Timing {
    final long began;
    final Map<String, Long> waited = new HashMap<>();

    /** The time of the joint training. The holder then also validates the model. */
    long training = Long.MAX_VALUE;

    Timing(long began) {
      this.began = began;
    }
  }

  /**
   * Notes a worker that was slow in the epochs. That may be over, so it sits out only as many
   * leases as an attempt would cost.
   *
   * @param slowness how many times as long as usual it has taken
   */
  void suspect(String worker, double slowness) {
    strikes.put(worker, STRIKES - 1);
    resting.put(worker, (int) Math.max(1, slowness - 1));
  }

  void leased(long task, long now) {
    open.put(task, new Timing(now));
  }

  /**
   * @param waited how long the worker has waited for its teammates
   */
  void finished(long task, String worker, Duration waited, long now) {
    Timing lease = open.get(task);
    if (lease != null) {
      lease.waited.put(worker, waited.toNanos());
      lease.training = Math.min(lease.training, now - lease.began);
    }
  }

  void ended(long task) {
    resting.replaceAll((worker, leases) -> leases - 1);
    resting.values().removeIf(leases -> leases <= 0);
    Timing lease = open.remove(task);
    if (lease == null || lease.waited.size() < 2) {
      return;
    }
    double fastest = (double) (lease.training - Collections.max(lease.waited.values()));
    if (fastest <= 0) {
      return; // a worker has also reported the waiting of a lease that broke up
    }
    lease.waited.forEach(
        (worker, waited) -> {
          double slowness = (double) (lease.training - waited) / fastest;
          if (slowness <= SLOW) {
            strikes.remove(worker);
          } else if (strikes.merge(worker, 1, Integer::sum) >= STRIKES) {
            resting.put(worker, (int) (REST * Math.min(slowness, REST)));
          }
        });
  }

  boolean isSlow(String worker) {
    return resting.containsKey(worker);
  }
}
