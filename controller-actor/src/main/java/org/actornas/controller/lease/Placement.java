package org.actornas.controller.lease;

import java.util.List;
import java.util.OptionalLong;
import org.actornas.controller.task.Task;
import org.actornas.protocol.work.Work;

/**
 * Says which workers get a task, and what each of them does. By default, any one worker may take
 * any task. Times are nanoseconds from a monotonic clock.
 */
public interface Placement {
  /** Notes the workers that are present. */
  default void count(List<String> present) {}

  /** Whether a worker may begin a training task now. */
  default boolean mayTrain(String worker, Task task, long now) {
    return true;
  }

  /** Whether a worker should leave this many waiting tasks to the workers that are busy. */
  default boolean holdsBack(String worker, int waiting) {
    return false;
  }

  /** The order in which waiting workers get tasks, the lowest first. */
  default double rank(String worker, boolean forTraining) {
    return 0;
  }

  /** Whether a worker would delay the others if they shared a lease. */
  default boolean isSlow(String worker) {
    return false;
  }

  /** The number of workers that should share the lease of a task. */
  default int parts(Task task) {
    return 1;
  }

  /** When a leased task goes to an idle worker too; empty for never. */
  default OptionalLong due(Task task) {
    return OptionalLong.empty();
  }

  /** Returns the work of each of the workers that get a task now. */
  List<Work> lease(Task task, List<String> workers, long now);

  /** Handles a task that was overdue, and is about to be leased again. */
  default void overtaken(Task task, long now) {}

  /** Handles a worker that has left. */
  default void left(String worker) {}

  /** Handles a task whose lease has ended without a result. */
  default void lost(Task task) {}
}
