package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/** Runs the stages of a search in their order. A stage with nothing to do is passed over. */
final class StageSequence {

  private final SearchProgress progress;
  private final List<Stage> stages;

  /** The number of stages that have begun. */
  private int begun;

  StageSequence(SearchProgress progress, List<Stage> stages) {
    this.progress = progress;
    this.stages = new ArrayList<>(stages);
    var _ = beginDueStages(); // the controller asks for the open tasks when it starts
    enterCurrent();
  }

  /** The earliest stage that is not done; empty when the search is over. */
  Optional<Stage> current() {
    return unfinished().filter(any -> progress.phase() != Phase.DONE);
  }

  private Optional<Stage> unfinished() {
    return stages.stream().limit(begun).filter(stage -> !stage.isDone()).findFirst();
  }

  /** Gives an event to the stage that expects it, and begins the stages that become due. */
  Effects apply(SearchEvent event) {
    Optional<Stage> before = unfinished();
    Effects effects = deliver(event);
    progress.planned(effects.tasks());
    progress.sampled(event);
    List<Task> tasks = new ArrayList<>(effects.tasks());
    tasks.addAll(beginDueStages());
    if (!unfinished().equals(before)) {
      enterCurrent();
    }
    return new Effects(tasks, effects.history(), effects.stale(), effects.newBest());
  }

  private Effects deliver(SearchEvent event) {
    for (Stage stage : stages.subList(0, begun)) {
      Optional<Effects> effects = stage.apply(event, progress.epoch(), progress.nextTask());
      if (effects.isPresent()) {
        return effects.get();
      }
    }
    throw progress.impossible(event);
  }

  private List<Task> beginDueStages() {
    List<Task> tasks = new ArrayList<>();
    while (isNextDue()) {
      List<? extends Task> first = stages.get(begun++).begin(candidates(), progress.nextTask());
      progress.planned(first);
      tasks.addAll(first);
    }
    return tasks;
  }

  private boolean isNextDue() {
    return begun == 0 || (begun < stages.size() && !stages.get(begun - 1).holdsUpNext());
  }

  private void enterCurrent() {
    progress.continueIn(unfinished().map(Stage::firstPhase).orElse(Phase.DONE));
  }

  /** The scored candidates, in the order of the history. */
  List<Trial> candidates() {
    return stages.stream().flatMap(stage -> stage.candidates().stream()).toList();
  }

  /** The tasks that are not done, in the order of planning. */
  List<Task> openTasks() {
    return stages.stream()
        .<Task>flatMap(stage -> stage.openTasks().stream())
        .sorted(Comparator.comparingLong(Task::id))
        .toList();
  }

  /**
   * Continues in the phase of a restored search. A checkpoint has no state of a stage before the
   * {@link SearchLoop}, so such a stage is either over or begins again.
   */
  void resume() {
    while (!(stages.getFirst() instanceof SearchLoop)
        && stages.getFirst().firstPhase().compareTo(progress.phase()) < 0) {
      stages.removeFirst();
      begun = 0;
    }
    if (!(stages.getFirst() instanceof SearchLoop)) {
      var _ = beginDueStages();
    }
    while (isNextDue()) {
      begun++; // its state comes from the checkpoint
    }
    if (progress.phase() == Phase.FINALS) { // the resumed search may have turned them off
      enterCurrent();
    }
  }
}
