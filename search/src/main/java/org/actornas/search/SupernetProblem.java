package org.actornas.search;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.search.StartingPoint;
import org.actornas.programs.SupernetChannel;
import org.actornas.programs.TrialFiles;
import org.actornas.programs.supernet.SupernetEngine;
import org.actornas.programs.supernet.SupernetModels;
import org.actornas.programs.supernet.SupernetPresentation;
import org.actornas.programs.supernet.SupernetWords;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.Supernet;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.Presentation;
import org.actornas.runs.RemainingTime;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.search.config.SearchConfig;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Problem;
import org.actornas.worker.engine.Workload;

/** Finds the best architecture in a user's model whose weights all architectures share. */
record SupernetProblem(SearchConfig config) implements Problem, Workload {
  private static final Objectives LOSS =
      new Objectives(new Objective("loss", Objective.Goal.MIN, -1), Objectives.Span.STAGE);

  /** The usual cost of an evaluation, in minibatches of training. */
  private static final int EVALUATION = 2;

  /** A guess at the minibatches of the validation data, which only the program knows. */
  private static final int VALIDATION = 50;

  /** The minibatches of {@code finals.budget = 1} in a search without shared training. */
  private static final int UNIT_OF_BUDGET = 1000;

  @Override
  public SearchSpace space() {
    return config.writtenSpace();
  }

  @Override
  public Objectives objectives() {
    return config.goals().over(LOSS);
  }

  @Override
  public SearchSettings schedule() {
    return config.search().withoutRaces();
  }

  @Override
  public Map<String, String> identity() {
    return config.settings(
        List.of(
            "nas.evaluation.kind", "nas.evaluation.command", "nas.objectives", "nas.constraints"));
  }

  @Override
  public ResultRules resultRules() {
    return new ResultRules(
        /* hasKnownScale= */ false,
        /* failureIsDivergence= */ true,
        Optional.of("Correct the program, and resume the search"),
        Remedy.DIVERGED_SUPERNET);
  }

  @Override
  public boolean trainsJointly() {
    return true;
  }

  @Override
  public Workload load() {
    return this;
  }

  @Override
  public Engine engine(Seat seat) {
    SupernetChannel program =
        new SupernetChannel(
            SearchProgram.supervisor(config, seat), RunFile.EVALUATIONS.in(seat.run()));
    seat.copier().ifPresent(leader -> program.sendTo(new TrialFiles(leader, 0)));
    return new SupernetEngine(
        program,
        new SupernetEngine.Settings(
            config.run().seed(),
            objectives(),
            this::json,
            config.study().retrainMinibatches(),
            config.weights().ownOptimizers(),
            seat.shelf(),
            seat.progress()::incrementAndGet));
  }

  @Override
  public Optional<Supernet> supernet() {
    return Optional.of(new OpenSupernet());
  }

  @Override
  public RemainingTime.Sizes sizes() {
    return new RemainingTime.Sizes(
        1,
        EVALUATION,
        VALIDATION,
        config.study().retrainMinibatches(),
        (double) finals().map(FinalsPlan::minibatches).orElse(0L));
  }

  @Override
  public Optional<FinalsPlan> finals() {
    SearchSettings search = config.search();
    boolean trains = !search.hasFixedWeights();
    int models = objectives().others().isEmpty() ? 1 : config.finals().front().size();
    return FinalsPlan.withoutYardstick(
            config.finals(),
            trains ? (double) search.epochs() * search.shared().minibatches() : UNIT_OF_BUDGET)
        // without shared training, the yardstick is the trained model as it is
        .map(plan -> plan.withYardstick(trains && config.ownYardstick().isPresent()))
        .map(plan -> plan.withBrackets(Collections.nCopies(models, Integer.MAX_VALUE)));
  }

  @Override
  public Presentation presentation() {
    SearchSettings.SharedPhase shared = config.search().shared();
    return new SupernetPresentation(
        String.join(" ", config.evaluation().program().command()),
        SupernetWords.of(shared.pretrained(), shared.minibatches() > 0),
        new SupernetModels.Wishes(
            config.yardstickPoint().map(StartingPoint::architecture),
            config.finals().front().bounds()));
  }

  @Override
  public CodeVersion code() {
    return config.shipping().version();
  }
}
