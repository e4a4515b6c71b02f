package org.actornas.controller.search;

import java.util.List;
import org.actornas.protocol.trial.Trial;

/**
 * The consequences of an event.
 *
 * @param tasks the new tasks for workers
 * @param history the newly evaluated architectures
 * @param stale the controller steps that were dropped, because they were too old to learn from
 */
public record Effects(List<Task> tasks, List<Trial> history, List<StaleStep> stale) {
  static final Effects NONE = new Effects(List.of(), List.of(), List.of());

  public Effects {
    tasks = List.copyOf(tasks);
    history = List.copyOf(history);
    stale = List.copyOf(stale);
  }

  static Effects ofTasks(List<? extends Task> tasks) {
    return new Effects(List.copyOf(tasks), List.of(), List.of());
  }

  static Effects ofHistory(List<Trial> history, List<StaleStep> stale) {
    return new Effects(List.of(), history, stale);
  }
}
