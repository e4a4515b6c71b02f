package org.actornas.controller.scaling;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.task.Task;
import org.actornas.controller.task.TaskResult;

/**
 * The leases of shared training that start from the same weights, and that the store merges in one
 * step. The class decides which tasks belong to the current round, and when the round ends. Times
 * are nanoseconds from a monotonic clock.
 */
sealed interface Round permits FixedRound, ElasticRound {
  /**
   * Returns the first round.
   *
   * @param open returns the training tasks that are not merged yet, in the order of planning
   * @param paying returns the most leases that pay in an elastic round
   */
  static Round of(
      Parallelism parallelism,
      Paces paces,
      Supplier<Stream<Task.Training>> open,
      IntSupplier paying) {
    return parallelism.isElastic()
        ? new ElasticRound(parallelism, paces, () -> open.get().count(), paying)
        : new FixedRound(parallelism.size(), open);
  }

  /** Whether a worker may begin a task now. */
  boolean admits(String worker, Task task, long now);

  default void leased(Task task, String worker, long now) {}

  default void lost(Task task) {}

  void finished(TaskResult result, long now);

  /** Begins the next round if this one is over. Returns its results in task order; else none. */
  List<TaskResult> endIfOver(long now);

  /** When the round ends if no further result arrives; empty if it waits for one. */
  default OptionalLong deadline() {
    return OptionalLong.empty();
  }
}
