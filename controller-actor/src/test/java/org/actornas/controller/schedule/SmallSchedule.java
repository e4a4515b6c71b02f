package org.actornas.controller.schedule;

import java.util.OptionalInt;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;

/** Schedules of searches with a few tasks, and the outcomes of these tasks. */
public final class SmallSchedule {
  private SmallSchedule() {}

  /**
   * Creates a schedule with 3 minibatches per epoch. Each epoch stores 5 cells in the memory
   * buffer. From the second epoch on, steps read 4 of them.
   *
   * @param minibatches minibatches per lease
   * @param steps controller steps per epoch
   * @param cells cells per controller step
   */
  public static SearchSettings of(
      int epochs, int minibatches, int steps, int cells, SearchSettings.Candidates candidates) {
    return new SearchSettings(
        epochs,
        new SearchSettings.SharedPhase(3, minibatches, new SearchSettings.LearningRate(20, 1, 1)),
        new SearchSettings.ControllerPhase(steps, cells, 80, 0.95f, OptionalInt.of(1), 12),
        new Asynchrony(Schedule.ALTERNATING, 0, 0, 2),
        new MemorySchedule(1, 5, 10, 5, 2, 4),
        candidates,
        Budget.NONE);
  }

  /** Returns a result whose perplexities depend on the first decision of each cell. */
  public static Outcome outcome(Work work) {
    int cells = work.architectures().size();
    if (work instanceof Work.TrainShared train) {
      return new Outcome.Trained(
          4, cells, 0, new StreamCursor(train.cursor().id(), 10 * cells, new float[] {1}));
    }
    return new Outcome.Evaluated(
        work.architectures().stream()
            .map(cell -> ScriptedSearch.report(100.0 + cell.decision(0), 80))
            .toList(),
        100,
        1);
  }
}
