package org.actornas.controller.scaling;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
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

  private final int fewest;
  private final int most;
  private final Map<String, Recent> measured = new HashMap<>();
  private int epoch;
  private double usual;

  private record Recent(List<Double> paces, double median, int epoch) {}

  /** Takes a worker's pace from between {@code fewest} and {@code most} of its last leases. */
  Paces(int fewest, int most) {
    this.fewest = fewest;
    this.most = most;
  }

  void add(String worker, double pace) {
    Recent old = measured.get(worker);
    List<Double> paces =
        Stream.concat(Stream.of(pace), old == null ? Stream.empty() : old.paces().stream())
            .limit(most)
            .toList();
    double median = paces.stream().sorted().toList().get((paces.size() - 1) / 2);
    measured.put(worker, new Recent(paces, paces.size() < fewest ? 0 : median, epoch));
    review();
  }

  void forget(String worker) {
    measured.remove(worker);
    review();
  }

  void epochEnded() {
    measured.values().removeIf(paces -> epoch - paces.epoch() >= IDLE_EPOCHS);
    review();
    epoch++;
  }

  private void review() {
    usual = ofRound(measured.keySet().stream());
  }

  /**
   * Returns the lower median of a worker's last paces, so that a single delay does not make it a
   * slow worker. A new worker has the pace 0.
   */
  double of(String worker) {
    Recent paces = measured.get(worker);
    return paces == null ? 0 : paces.median();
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
    return known(measured.keySet().stream().filter(other -> !other.equals(worker)))
        .map(pace -> Math.floor(of(worker) / pace))
        .sum();
  }

  private DoubleStream known(Stream<String> workers) {
    return workers.distinct().mapToDouble(this::of).filter(pace -> pace > 0);
  }

  /**
   * Returns the pace of the slowest worker that is worth waiting for; 0 if all workers are new. In
   * a round of that pace, a worker that is n times as fast does n leases.
   */
  double ofRound(Stream<String> workers) {
    double[] paces = known(workers).sorted().toArray();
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
