package org.actornas.controller.task;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Trial;

/**
 * The consequences of an event.
 *
 * @param tasks the new tasks for workers
 * @param history the newly evaluated architectures
 * @param stale the controller steps that were dropped, because they were too old to learn from
 * @param newBest the trial that has just become the best of the whole search
 */
public record Effects(
    List<Task> tasks, List<Trial> history, List<StaleStep> stale, Optional<Trial> newBest) {
  public static final Effects NONE = new Effects(List.of(), List.of(), List.of());

  public Effects {
    tasks = List.copyOf(tasks);
    history = List.copyOf(history);
    stale = List.copyOf(stale);
  }

  public Effects(List<Task> tasks, List<Trial> history, List<StaleStep> stale) {
    this(tasks, history, stale, Optional.empty());
  }

  public static Effects ofTasks(List<? extends Task> tasks) {
    return new Effects(List.copyOf(tasks), List.of(), List.of());
  }

  public static Effects ofHistory(List<Trial> history, List<StaleStep> stale) {
    return new Effects(List.of(), history, stale);
  }
}
