package org.actornas.controller.scaling;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.actornas.controller.task.Task;
import org.actornas.controller.task.TaskResult;

/**
 * A round of the oldest open tasks of an epoch. It waits for all of them, so the weights depend
 * neither on the number of workers nor on their speed.
 */
final class FixedRound implements Round {
  private final int size;
  private final Supplier<Stream<Task.Training>> open;
  private final SortedMap<Long, TaskResult> results = new TreeMap<>();

  FixedRound(int size, Supplier<Stream<Task.Training>> open) {
    this.size = size;
    this.open = open;
  }

  private List<Long> tasks() {
    List<Task.Training> oldest = open.get().limit(size).toList();
    return oldest.stream()
        .filter(task -> task.epoch() == oldest.get(0).epoch())
        .map(Task::id)
        .toList();
  }

  @Override
  public boolean admits(String worker, Task task, long now) {
    return tasks().contains(task.id());
  }

  @Override
  public void finished(TaskResult result, long now) {
    results.put(result.task().id(), result);
  }

  @Override
  public List<TaskResult> endIfOver(long now) {
    if (results.isEmpty() || !results.keySet().containsAll(tasks())) {
      return List.of();
    }
    List<TaskResult> all = List.copyOf(results.values());
    results.clear();
    return all;
  }
}
