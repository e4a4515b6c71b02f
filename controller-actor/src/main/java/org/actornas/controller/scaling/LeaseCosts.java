package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.actornas.controller.task.Task;

/** Measures what a lease of shared training costs. Times are nanoseconds. */
final class LeaseCosts {
  /** A shorter transfer is not worth longer leases or fewer workers. */
  private static final Duration SHORT_TRANSFER = Duration.ofMillis(100);

  /** The most leases that a median takes in. */
  private static final int KEPT = 64;

  private final List<Cost> ofRound = new ArrayList<>();
  private final List<Cost> recent = new ArrayList<>();
  private Optional<Cost> usual = Optional.empty();

  /**
   * The cost of a lease.
   *
   * @param transfer how long the worker waits for the store
   * @param perWorker the longest transfer of the round, divided by its size. All workers use the
   *     core node at the same time, so each further one delays a round by about this much
   */
  record Cost(double transfer, double perMinibatch, double perWorker) {
    boolean movesSlowly() {
      return transfer >= (double) SHORT_TRANSFER.toNanos();
    }
  }

  void finished(Task task, long took, Duration moving) {
    double computing = (double) Math.max(1, took - moving.toNanos());
    ofRound.add(new Cost((double) moving.toNanos(), computing / task.architectures().size(), 0));
  }

  void roundEnded() {
    double longest = ofRound.stream().mapToDouble(Cost::transfer).max().orElse(0);
    for (Cost cost : ofRound) {
      recent.add(new Cost(cost.transfer(), cost.perMinibatch(), longest / ofRound.size()));
    }
    ofRound.clear();
    recent.subList(0, Math.max(0, recent.size() - KEPT)).clear();
    if (!recent.isEmpty()) {
      usual =
          Optional.of(
              new Cost(
                  median(Cost::transfer), median(Cost::perMinibatch), median(Cost::perWorker)));
    }
  }

  void epochEnded() {
    recent.clear();
  }

  private double median(ToDoubleFunction<Cost> part) {
    return recent.stream().mapToDouble(part).sorted().toArray()[(recent.size() - 1) / 2];
  }

  /** The medians of the latest epoch that has had a round; empty before the first one. */
  Optional<Cost> usual() {
    return usual;
  }
}
