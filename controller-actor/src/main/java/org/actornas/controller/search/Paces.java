package org.actornas.controller.search;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How fast each worker trains. A pace is the duration of a lease in nanoseconds per minibatch,
 * including its transfers.
 */
final class Paces {
  /** A round of k pushes is taken to be worth k to this power rounds of one push. */
  private static final double WORTH = 0.75;

  /** A worker that was too slow to get a lease is measured again after this many epochs. */
  private static final int IDLE_EPOCHS = 3;

  private final Map<String, LastTwo> measured = new HashMap<>();
  private int epoch;

  private record LastTwo(double last, double before, int epoch) {}

  void add(String worker, double pace) {
    LastTwo old = measured.get(worker);
    measured.put(worker, new LastTwo(pace, old == null ? pace : old.last(), epoch));
  }

  void epochEnded() {
    measured.values().removeIf(paces -> epoch - paces.epoch() >= IDLE_EPOCHS);
    epoch++;
  }

  /**
   * Returns the better of a worker's last two paces, so that a single delay does not make it a slow
   * worker. A new worker has the pace 0.
   */
  double of(String worker) {
    LastTwo paces = measured.get(worker);
    return paces == null ? 0 : Math.min(paces.last(), paces.before());
  }

  /**
   * Returns the pace of the slowest worker that is worth waiting for; 0 if all workers are new. In
   * a round of that pace, a worker that is n times as fast does n leases.
   */
  double ofRound(Stream<String> workers) {
    double[] paces = workers.distinct().mapToDouble(this::of).filter(pace -> pace > 0).toArray();
    double best = 0;
    double bestProgress = 0;
    for (double round : paces) {
      double pushes = Arrays.stream(paces).map(pace -> Math.floor(round / pace)).sum();
      double progress = Math.pow(pushes, WORTH) / round;
      if (progress > bestProgress) {
        best = round;
        bestProgress = progress;
      }
    }
    return best;
  }
}
