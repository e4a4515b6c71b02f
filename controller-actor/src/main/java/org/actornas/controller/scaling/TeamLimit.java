package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.actornas.controller.task.Task;
import org.actornas.protocol.work.DataParallel;

/**
 * Halves the teams of the finals if their workers wait so long for each other that smaller teams
 * would be faster. Teams that average their gradients first change to averaging their weights,
 * which they do less often. Times are nanoseconds from a monotonic clock.
 */
final class TeamLimit {
  /** One lease may be slow because a teammate's program was starting. */
  private static final int STRIKES = 2;

  /** Averaged gradients give a better model, which is worth this factor in time. */
  private static final double WORTH_OF_GRADIENTS = 1.5;

  private final Map<Long, Start> starts = new HashMap<>();
  private int most = Integer.MAX_VALUE;
  private int strikes;
  private boolean allowsGradients = true;

  private record Start(int parts, int period, long time) {}

  boolean allowsGradients() {
    return allowsGradients;
  }

  /** The most workers of a team. */
  int most() {
    return most;
  }

  void leased(Task task, int parts, int period, long now) {
    starts.put(task.id(), new Start(parts, period, now));
  }

  /**
   * @param waited how long the lease's holder has waited for the store and its teammates
   */
  void finished(Task task, Duration waited, long now) {
    Start start = starts.remove(task.id());
    if (start == null || start.parts() == 1) {
      return;
    }
    double overhead =
        (double) waited.toNanos() / Math.max(1, now - start.time() - waited.toNanos());
    int half = start.parts() / 2;
    boolean ofGradients = start.period() == DataParallel.EVERY_STEP;
    double otherwise =
        ofGradients
            ? WORTH_OF_GRADIENTS * DataParallel.cost(start.parts())
            : DataParallel.cost(half) * (half == 1 ? 1 : 1 + overhead / 2);
    strikes =
        otherwise < DataParallel.cost(start.parts(), start.period()) * (1 + overhead)
            ? strikes + 1
            : 0;
    if (strikes == STRIKES) {
      most = ofGradients ? most : Math.min(most, half);
      allowsGradients = false;
      strikes = 0;
    }
  }

  /** Lifts the limit, because the worker that has left may have been the slow one. */
  void workerLeft() {
    allowsGradients = true;
    most = Integer.MAX_VALUE;
  }
}
