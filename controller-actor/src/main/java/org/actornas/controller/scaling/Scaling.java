package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.lease.Placement;
import org.actornas.controller.schedule.ProgramTrials;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.TaskResult;
import org.actornas.controller.team.ModelLease;
import org.actornas.protocol.work.StepTally;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.slf4j.Logger;

/**
 * Lets a search use several workers: places its tasks, says when their results count, and measures
 * what limits the speed. Times are nanoseconds from a monotonic clock.
 */
public sealed interface Scaling extends Placement permits ParallelTraining, IndependentTrials {
  /** Returns the scaling that suits a schedule. */
  static Scaling of(
      SearchSchedule schedule,
      Parallelism parallelism,
      SearchSettings settings,
      TaskSizes sizes,
      Supplier<Logger> log) {
    return schedule.loop() instanceof ProgramTrials trials
        ? new IndependentTrials(trials)
        : new ParallelTraining(parallelism, settings, sizes, schedule, log);
  }

  /** Notes the number of workers of the nodes that work on the search, or prepare for it. */
  default void expect(int workers) {}

  /**
   * Chooses the minibatches in each lease of the shared training that is planned now.
   *
   * @param devices those of the workers that are present
   */
  int planLeases(List<String> devices);

  /**
   * Takes a result. Returns the results that count now, in order.
   *
   * @param transfer how long the worker has waited for the store
   * @param hasCompiled whether it has waited for the compiler, so that its time says nothing
   */
  List<TaskResult> finished(TaskResult result, Duration transfer, boolean hasCompiled, long now);

  /**
   * Begins the next round of shared training if this one is over. Returns its results in task
   * order; else none.
   */
  default List<TaskResult> endRoundIfOver(long now) {
    return List.of();
  }

  /** When the round ends if no further result arrives; empty if it waits for one. */
  default OptionalLong roundDeadline() {
    return OptionalLong.empty();
  }

  /**
   * Notes what the workers do from now on.
   *
   * @param busy the number of workers with a lease
   * @param isPolicyBusy whether a request to the strategy is open
   */
  void observe(int busy, boolean isPolicyBusy, long now);

  /** Stops measuring while no task may be leased. */
  void rest(long now);

  Advice advice();

  /**
   * Takes a worker's latest steps in a lease of the final stage. Returns whether the lease should
   * end early.
   */
  default boolean endsEarly(ModelLease lease, String worker, StepTally tally, long now) {
    return false;
  }

  /** Estimates how long the stages after the epochs will still take; NaN if it is unknown. */
  default double closingNanos(long now) {
    return 0;
  }

  void epochEnded();
}
