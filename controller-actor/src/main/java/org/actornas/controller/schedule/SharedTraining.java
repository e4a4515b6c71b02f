package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.TrainingTally;

/**
 * The tasks, cursors and loss of the current epoch's shared training. If the tasks of the next
 * epoch are already planned, they are included.
 */
public final class SharedTraining {
  private final SearchSettings settings;
  private final CursorPool cursors;
  private final IntSupplier epoch;
  private final Map<Long, Task.Training> open = new LinkedHashMap<>();

  private int plannedEpochs;
  private long plannedMinibatches;
  private long tasksDone;
  private TrainingTally tally = TrainingTally.NONE;
  private TrainingTally tallyAhead = TrainingTally.NONE;

  SharedTraining(SearchSettings settings, CursorPool cursors, IntSupplier epoch) {
    this.epoch = epoch;
    this.settings = settings;
    this.cursors = cursors;
  }

  /** Whether the cells of this epoch have been sampled. */
  boolean isPlanned() {
    return plannedEpochs >= epoch.getAsInt();
  }

  /** Whether the cells of the next epoch have been sampled. */
  boolean isPlannedAhead() {
    return plannedEpochs > epoch.getAsInt();
  }

  /** Whether workers may soon run out of training tasks. */
  boolean runsShort() {
    return open.size() - cursors.assigned() <= cursors.size();
  }

  /** Whether all minibatches of this epoch are done. */
  boolean isDone() {
    return isPlanned()
        && open.values().stream().noneMatch(task -> task.epoch() == epoch.getAsInt());
  }

  /**
   * Splits newly sampled cells into the tasks of the next unplanned epoch.
   *
   * @param firstTask the number of the first task
   * @param policyVersion the version of the policy that sampled the cells
   */
  List<Task.Training> plan(
      SearchEvent.TrainingSampled sampled, long firstTask, long policyVersion) {
    List<Architecture> cells = sampled.architectures();
    plannedEpochs++;
    List<Task.Training> tasks = new ArrayList<>();
    for (int from = 0; from < cells.size(); from += sampled.minibatchesPerLease()) {
      int to = Math.min(from + sampled.minibatchesPerLease(), cells.size());
      tasks.add(
          new Task.Training(
              firstTask + tasks.size(),
              cells.subList(from, to),
              policyVersion,
              plannedEpochs,
              settings.shared().learningRate().at(plannedEpochs),
              plannedMinibatches + from));
    }
    plannedMinibatches += cells.size();
    tasks.forEach(task -> open.put(task.id(), task));
    return tasks;
  }

  boolean isOpen(long taskId) {
    return open.containsKey(taskId);
  }

  /** Returns the cursor that a task begins at. It is the same for every lease of the task. */
  StreamCursor cursorOf(Task.Training task) {
    if (cursors.of(task.id()).isEmpty()) {
      cursors.assign(task.id());
    }
    // a cursor from the checkpoint of an earlier release has a carry, which the store has too
    return cursors.of(task.id()).orElseThrow().withoutCarry();
  }

  void finish(SearchEvent.TrainingDone event) {
    cursors.done(event.taskId(), event.outcome().next());
    boolean isAhead =
        Objects.requireNonNull(open.remove(event.taskId())).epoch() > epoch.getAsInt();
    tasksDone++;
    if (isAhead) {
      tallyAhead = tallyAhead.plus(event.outcome());
    } else {
      tally = tally.plus(event.outcome());
    }
  }

  /** The tasks that are not done, in the order of planning. */
  Stream<Task.Training> open() {
    return open.values().stream();
  }

  /** The totals for this epoch so far. */
  TrainingTally tally() {
    return tally;
  }

  /** The number of tasks done in the whole search. */
  long tasksDone() {
    return tasksDone;
  }

  void beginEpoch() {

    tally = tallyAhead;
    tallyAhead = TrainingTally.NONE;
  }

  /**
   * The amount of training planned so far.
   *
   * @param epochs the number of epochs whose cells have been sampled
   * @param minibatches the number of minibatches planned in the whole search
   */
  public record Planned(int epochs, long minibatches) {}

  /**
   * A snapshot of shared training.
   *
   * @param epoch the number of the epoch, from 1
   * @param tasksDone the number of tasks done in the whole search
   * @param tally the totals for the epoch so far
   * @param tallyAhead the totals for the next epoch, whose training may begin early
   * @param open the tasks that are not done, in the order of planning
   * @param cursors the places in the training data
   */
  public record Snapshot(
      int epoch,
      Planned planned,
      long tasksDone,
      TrainingTally tally,
      TrainingTally tallyAhead,
      List<Task.Training> open,
      CursorPool.Snapshot cursors) {
    /** The state between two epochs, without open tasks and with all cursors at their start. */
    public static Snapshot idle(int epoch, Planned planned, long tasksDone) {
      return new Snapshot(
          epoch,
          planned,
          tasksDone,
          TrainingTally.NONE,
          TrainingTally.NONE,
          List.of(),
          new CursorPool.Snapshot(List.of(), Map.of()));
    }
  }

  Snapshot snapshot() {
    return new Snapshot(
        epoch.getAsInt(),
        new Planned(plannedEpochs, plannedMinibatches),
        tasksDone,
        tally,
        tallyAhead,
        open().toList(),
        cursors.snapshot());
  }

  void restore(Snapshot snapshot) {

    plannedEpochs = snapshot.planned().epochs();
    plannedMinibatches = snapshot.planned().minibatches();
    tasksDone = snapshot.tasksDone();
    tally = snapshot.tally();
    tallyAhead = snapshot.tallyAhead();
    snapshot.open().forEach(task -> open.put(task.id(), task));
    cursors.restore(snapshot.cursors());
  }
}
