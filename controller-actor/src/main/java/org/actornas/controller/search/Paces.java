package org.actornas.controller.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How fast each worker does one kind of task. A pace is the duration of a lease in nanoseconds per
 * architecture, including its transfers.
 */
final class Paces {
  /** A round of k pushes is taken to be worth k to this power rounds of one push. */
  private static final double WORTH = 0.75;

  /** A worker is slow if it needs this many times as long as is usual. */
  private static final double SLOW = 1.5;

  /** A worker that was too slow to get a lease is measured again after this many epochs. */
  private static final int IDLE_EPOCHS = 3;

  private final Map<String, LastTwo> measured = new HashMap<>();
  private int epoch;
  private double usual;

  private record LastTwo(double last, double before, int epoch) {}

  void add(String worker, double pace) {
    LastTwo old = measured.get(worker);
    measured.put(worker, new LastTwo(pace, old == null ? pace : old.last(), epoch));
    usual = ofRound(measured.keySet().stream());
  }

  void forget(String worker) {
    measured.remove(worker);
    usual = ofRound(measured.keySet().stream());
  }

  /** The pace of the slowest of all workers that is worth waiting for; 0 if none is measured. */
  double usual() {
    return usual;
  }

  boolean isSlow(String worker) {
    return of(worker) > SLOW * usual;
  }

  List<String> slowWorkers() {
    return measured.keySet().stream().filter(this::isSlow).toList();
  }

  /** The tasks that the other workers do in the time in which this one does one. */
  double overtakes(String worker) {
    return measured.keySet().stream()
        .filter(other -> !other.equals(worker))
        .mapToDouble(other -> Math.floor(of(worker) / of(other)))
        .sum();
  }

  void epochEnded() {
    measured.values().removeIf(paces -> epoch - paces.epoch() >= IDLE_EPOCHS);
    usual = ofRound(measured.keySet().stream());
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
    double[] paces =
        workers.distinct().mapToDouble(this::of).filter(pace -> pace > 0).sorted().toArray();
    double best = 0;
    double bestProgress = 0;
    for (double round : paces) {
      double pushes = 0;
      for (int i = 0; i < paces.length && paces[i] <= round; i++) {
        pushes += Math.floor(round / paces[i]);
      }
      double progress = Math.pow(pushes, WORTH) / round;
      if (progress > bestProgress) {
        best = round;
        bestProgress = progress;
      }
    }
    return best;
  }
}
