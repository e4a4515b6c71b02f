package org.actornas.controller.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.actornas.runs.plan.SearchSettings;

/**
 * Chooses the number of minibatches in a lease, so that moving the weights is a small part of the
 * lease. Times are nanoseconds.
 */
final class LeaseLength {
  /** A lease should compute this many times as long as it moves weights. */
  private static final double COMPUTING_PER_TRANSFER = 4;

  /** A shorter transfer is not worth a longer lease, which makes each minibatch count less. */
  private static final Duration SHORT_TRANSFER = Duration.ofMillis(100);

  private final SearchSettings.SharedPhase settings;
  private final int longest;
  private final List<Cost> costs = new ArrayList<>();
  private double wanted;

  private record Cost(long transfer, double perMinibatch) {}

  /**
   * @param longest the most minibatches in a lease
   */
  LeaseLength(SearchSettings.SharedPhase settings, int longest) {
    this.settings = settings;
    this.longest = longest;
  }

  void finished(Task task, long took, Duration moving) {
    costs.add(
        new Cost(
            moving.toNanos(),
            (double) Math.max(1, took - moving.toNanos()) / task.architectures().size()));
  }

  private double median(ToDoubleFunction<Cost> part) {
    return costs.stream().mapToDouble(part).sorted().toArray()[(costs.size() - 1) / 2];
  }

  /**
   * Returns the length for the next epoch, from the leases since the last call. The leases of one
   * worker never grow, so that its search is repeatable.
   */
  int next(int workers) {
    if (!costs.isEmpty()) {
      double transfer = median(Cost::transfer);
      wanted =
          transfer < (double) SHORT_TRANSFER.toNanos()
              ? 0
              : COMPUTING_PER_TRANSFER * transfer / median(Cost::perMinibatch);
      costs.clear();
    }
    int shortest = settings.minibatchesPerLease();
    double length = Math.min(wanted, longest);
    if (length <= shortest || workers == 1) {
      return shortest;
    }
    double perWorker = (double) settings.minibatches() / workers;
    double fullRounds = Math.ceil(perWorker / Math.floor(length));
    return Math.max(shortest, (int) Math.ceil(perWorker / fullRounds));
  }
}
