package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.plan.Variants;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;

/** A search with a real strategy under shared weights, whose results a formula gives. */
final class DriftingSearch implements AutoCloseable {
  private static final SearchSpace SPACE =
      new SearchSpace(
          IntStream.range(0, 8)
              .mapToObj(i -> new SearchSpace.Decision("d" + i, List.of(0, 1, 2, 3)))
              .toList());

  final List<Trial> history = new ArrayList<>();
  final List<Double> advantages = new ArrayList<>();
  int epochs = 8;
  int stepsPerUpdate = 1;

  /** Whether results arrive in reverse, and the search is restored after each event. */
  boolean isDisturbed;

  private final Objectives objectives;
  private final SearchStrategy strategy;

  DriftingSearch(StrategyName name, Objectives objectives, long seed) {
    this(name, objectives, seed, SPACE.size());
  }

  DriftingSearch(StrategyName name, Objectives objectives, long seed, int decisions) {
    this.objectives = objectives;
    this.strategy =
        Strategies.open(
            name,
            new PolicySettings(
                100,
                5,
                2.5f,
                0.1f,
                3.5e-3f,
                new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
                new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 1)),
            new SearchSpace(SPACE.decisions().subList(0, decisions)),
            objectives,
            /* revisits= */ true,
            new CounterRandom(seed),
            SessionSettings.singleThreaded());
  }

  /** The true cost: 0 for the best architecture, and 1 on average. */
  static double flaws(Architecture architecture) {
    return IntStream.range(0, architecture.size())
            .map(i -> (architecture.decision(i) + i) % 4)
            .average()
            .orElseThrow()
        / 1.5;
  }

  /** Returns the final candidates. The formula gets an architecture and the epoch. */
  List<Architecture> play(BiFunction<Architecture, Integer, Report> formula) {
    SearchSchedule state = newState();
    while (state.phase() != Phase.DERIVATION) {
      history.addAll(state.apply(next(state, formula)).history());
      if (isDisturbed) {
        SearchSnapshot saved = state.snapshot();
        state = newState();
        state.restore(saved, history);
      }
    }
    Next.Sample sample = new Next.Sample(Next.Purpose.CANDIDATES, 1_000_000, 20);
    return new ControllerAction.Draw<>(sample, state.loop().guidance(sample))
        .from(strategy).stream().map(SampledArchitecture::architecture).toList();
  }

  private SearchSchedule newState() {
    SearchSchedule state =
        new SearchSchedule(
            SmallSchedule.of(epochs, 3, 40, 1, new SearchSettings.Candidates(1, 1, 0)),
            false,
            1e-4f,
            new Subject(
                objectives,
                id -> new StreamCursor(id, 0, new float[0]),
                OptionalDouble.empty(),
                Optional.empty(),
                List.of(),
                new ResultRules(false, true, Optional.empty(), Remedy.DIVERGED_SUPERNET),
                new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
            Optional.empty(),
            ScheduleLog.NONE);
    state.progress().policy().learnFrom(stepsPerUpdate);
    return state;
  }

  private SearchEvent next(
      SearchSchedule state, BiFunction<Architecture, Integer, Report> formula) {
    Next next = state.next(() -> true);
    if (next instanceof Next.Sample sample) {
      List<Architecture> drawn =
          strategy.propose(sample.firstCounter(), sample.count()).stream()
              .map(SampledArchitecture::architecture)
              .toList();
      List<Double> ones = Collections.nCopies(drawn.size(), 1.0);
      return sample.purpose() == Next.Purpose.TRAINING
          ? new SearchEvent.TrainingSampled(drawn, 3)
          : new SearchEvent.StepSampled(
              state.progress().policy().version(), drawn, ones, ones, List.of());
    } else if (next instanceof Next.Update update) {
      advantages.addAll(update.results().advantages());
      return new SearchEvent.PolicyUpdated(
          strategy.learn(update.results(), List.of()).update(), 1, update.results().steps());
    } else if (next instanceof Next.EndEpoch) {
      return new SearchEvent.EpochEnded();
    }
    Task task = state.openTasks().get(isDisturbed ? state.openTasks().size() - 1 : 0);
    return SearchEvent.ofResult(
        task,
        "w",
        task instanceof Task.Training
            ? SmallSchedule.outcome(state.workFor(task, false, false))
            : Outcome.Evaluated.of(
                List.of(formula.apply(task.architectures().get(0), state.epoch()))));
  }

  @Override
  public void close() {
    strategy.close();
  }
}
