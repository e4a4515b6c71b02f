package org.actornas.controller.finals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;
import org.actornas.strategies.proposal.StartingPoint;

/** The settings of finals without a budget of time. */
record SmallFinals(FinalsPlan.Limits limits, Variants variants, ResultRules rules) {
  /** The rules of a program, which reports divergence as a failure. */
  static final ResultRules OF_PROGRAM =
      new ResultRules(true, true, Optional.empty(), Remedy.DIVERGED_SUPERNET);

  private static final SearchSpace SPACE =
      new SearchSpace(List.of(new SearchSpace.Decision("any", List.of(0, 1))));

  SmallFinals(FinalsPlan.Limits limits, Variants variants) {
    this(limits, variants, ResultRules.USUAL);
  }

  /** Begins the finals; empty if no candidate may enter. */
  Optional<FinalStage> among(
      List<Trial> scored,
      List<Architecture> starts,
      Optional<Architecture> yardstick,
      Objectives objectives,
      FinalsPlan plan) {
    FinalStage finals = of(starts, yardstick, objectives, plan);
    finals.choose(scored);
    return Optional.of(finals).filter(FinalStage::hasBegun);
  }

  FinalStage restored(Objectives objectives, FinalStage.Snapshot snapshot) {
    FinalStage finals = of(List.of(), Optional.empty(), objectives, snapshot.plan());
    finals.restore(snapshot);
    return finals;
  }

  private FinalStage of(
      List<Architecture> starts,
      Optional<Architecture> yardstick,
      Objectives objectives,
      FinalsPlan plan) {
    return of(
        starts,
        yardstick,
        objectives,
        plan,
        new StageBudget(SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(9, 1, 0))));
  }

  FinalStage of(
      List<Architecture> starts,
      Optional<Architecture> yardstick,
      Objectives objectives,
      FinalsPlan plan,
      StageBudget budget) {
    Subject subject =
        new Subject(
            objectives,
            id -> new StreamCursor(id, 0, new float[0]),
            OptionalDouble.empty(),
            Optional.of(plan),
            starts.stream().map(SmallFinals::named).toList(),
            rules,
            new FinalsRules(
                limits,
                variants,
                yardstick.map(SmallFinals::named),
                TaskSizes.UNKNOWN,
                Optional.empty(),
                1));
    return new FinalStage(subject, budget);
  }

  private static StartingPoint named(Architecture architecture) {
    return new StartingPoint(
        SPACE, Map.of(), architecture, architecture.size(), Optional.empty(), "", false);
  }
}
