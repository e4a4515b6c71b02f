package org.actornas.programs;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;

/** Small searches as a user would write them. */
public final class ProgramSearches {
  private ProgramSearches() {}

  /** Three epochs with some minibatches of shared training each, and races of four candidates. */
  public static ProgramSearch of(
      int minibatches, boolean pretrained, UnaryOperator<Objectives> goals) {
    SearchSettings schedule =
        new SearchSettings(
            3,
            new SearchSettings.SharedPhase(
                minibatches, 5, new SearchSettings.LearningRate(1, 1, 1), pretrained, 0),
            new SearchSettings.ControllerPhase(4, 1, 80, 0.95f, OptionalInt.empty(), 1),
            new Asynchrony(Schedule.ALTERNATING, 0, 0, 1),
            new MemorySchedule(1, 3, 5, 2, 2, 2),
            new SearchSettings.Candidates(8, 4, 0),
            Budget.NONE);
    SearchSpace space =
        new SearchSpace(List.of(new SearchSpace.Decision("width", List.of("8", "16"))));
    return new ProgramSearch(
        space,
        goals,
        schedule,
        () -> Map.of("nas.evaluation.command", "train"),
        CodeVersion.of(""));
  }
}
