package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * Trains some candidates from scratch, at the end of a search that belongs to a study. The results
 * show whether the shared weights rank cells reliably, and whether the controller's cells are
 * better than random ones.
 */
final class Retraining {
  private final Objectives objectives;
  private final int count;
  private final Map<Long, Task.ScratchTraining> open = new LinkedHashMap<>();
  private int planned;

  Retraining(Objectives objectives, int count) {
    this.objectives = objectives;
    this.count = count;
  }

  /**
   * Chooses the candidates to train from scratch, and creates a task for each.
   *
   * @param scored the candidates with their scores
   * @param first the number of the first task
   */
  List<Task.ScratchTraining> plan(List<Trial> scored, long first) {
    for (Trial candidate : choose(objectives.rank(scored), count)) {
      long id = first + open.size();
      open.put(id, new Task.ScratchTraining(id, candidate));
    }
    planned = open.size();
    return openTasks();
  }

  /**
   * Chooses at most {@code count} candidates: the best, the worst, and others evenly spaced between
   * them in the ranking. Leaves out those without a finite value.
   */
  static List<Trial> choose(Ranking scored, int count) {
    List<Trial> ranked = scored.best(Integer.MAX_VALUE).stream().map(Ranking.Entry::trial).toList();
    if (ranked.size() <= count) {
      return ranked;
    }
    List<Trial> chosen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int rank = count == 1 ? 0 : (int) ((long) i * (ranked.size() - 1) / (count - 1));
      chosen.add(ranked.get(rank));
    }
    return chosen;
  }

  boolean isOpen(long taskId) {
    return open.containsKey(taskId);
  }

  /** Ends a task. Returns the line to append to the history. */
  Trial finish(SearchEvent.CandidateRetrained event) {
    Trial candidate = Objects.requireNonNull(open.remove(event.taskId())).candidate();
    return new Trial(
        new Trial.Position(Phase.RETRAINING, candidate.epoch(), candidate.step()),
        candidate.architecture(),
        event.outcome().reports().get(0),
        new Trial.Origin(
            candidate.origin().entropy(), event.worker(), candidate.origin().policyVersion(), 0));
  }

  /** The tasks that are not done, in the order of planning. */
  List<Task.ScratchTraining> openTasks() {
    return List.copyOf(open.values());
  }

  int planned() {
    return planned;
  }

  /**
   * A snapshot of the retraining.
   *
   * @param open the tasks that are not done
   * @param planned the total number of tasks
   */
  record Snapshot(List<Task.ScratchTraining> open, int planned) {}

  Snapshot snapshot() {
    return new Snapshot(openTasks(), planned);
  }

  void restore(Snapshot snapshot) {
    snapshot.open().forEach(task -> open.put(task.id(), task));
    planned = snapshot.planned();
  }
}
