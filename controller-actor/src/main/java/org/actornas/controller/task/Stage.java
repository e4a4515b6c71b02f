package org.actornas.controller.task;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * A part of a search, such as its epochs or the scoring of its final candidates. A stage plans
 * tasks, and takes their results. The constructor of {@code SearchSchedule} lists the stages.
 */
public interface Stage {

  /** The phase that the search enters when this stage has its turn. */
  Phase firstPhase();

  /**
   * Begins the stage, and returns its first tasks.
   *
   * @param candidates the results of the earlier stages
   * @param firstTask the number of the first task
   */
  default List<? extends Task> begin(List<Trial> candidates, long firstTask) {
    return List.of();
  }

  /**
   * Returns what the controller does next. The call does not change the state.
   *
   * @param lacksTasks says whether a worker is waiting and there is no task for it
   */
  default Next next(BooleanSupplier lacksTasks) {
    return new Next.Wait();
  }

  /**
   * Applies an event. Returns nothing if the stage does not expect it.
   *
   * @param firstTask the number of the first task that the event plans
   */
  Optional<Effects> apply(SearchEvent event, int epoch, long firstTask);

  /** The tasks that are not done. */
  List<? extends Task> openTasks();

  default boolean isDone() {
    return openTasks().isEmpty();
  }

  /** Whether the next stage must still wait. */
  default boolean holdsUpNext() {
    return !isDone();
  }

  /** The final candidates that this stage has scored, in the order of the history. */
  default List<Trial> candidates() {
    return List.of();
  }

  /** The progress of the current phase, as users see it. */
  Count count();

  /** An amount of work, in any unit. */
  record Count(int done, int total) {

    public static final Count COMPLETE = new Count(1, 1);
  }
}
