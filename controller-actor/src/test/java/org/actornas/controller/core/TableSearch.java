package org.actornas.controller.core;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.EpochSummary;
import org.actornas.strategies.proposal.Distinct;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.StartingPoint;
import org.slf4j.helpers.NOPLogger;

/**
 * A search by program with the real core and a real strategy. Its workers take turns, and look up
 * the rewards of an architecture: one for each rung, and then the final one.
 */
final class TableSearch {
  final List<Trial> history = new ArrayList<>();
  final List<EpochSummary> epochs = new ArrayList<>();
  final List<Results> learned = new ArrayList<>();
  Optional<SearchEnd> end = Optional.empty();
  int epochCount = 10;
  int steps = 10;
  int perStep = 1;
  int repeats = 1;
  int workers = 1;
  long seed = 1;
  Budget budget = Budget.NONE;
  List<StartingPoint> startWith = List.of();

  /** The nanoseconds that pass before each result. */
  long pace;

  Predicate<Report> isOutdated = report -> false;

  private final SearchSpace space;
  private final SearchStrategy strategy;
  private final Function<Architecture, List<Double>> rewards;
  private final Deque<Running> running = new ArrayDeque<>();
  Optional<SearchSnapshot> saved = Optional.empty();
  private ControllerCore<Integer> core;
  private boolean isStopped;
  private long now;

  private record Running(int worker, Lease lease, List<Double> rewards, int rung) {}

  TableSearch(
      SearchSpace space, SearchStrategy strategy, Function<Architecture, List<Double>> rewards) {
    this.space = space;
    this.strategy = strategy;
    this.rewards = rewards;
    this.core = start();
  }

  /** Starts or resumes the search, and runs it to its end. */
  TableSearch play() {
    return play(Integer.MAX_VALUE);
  }

  /** Starts or resumes the search, and saves it as soon as the history has that many lines. */
  TableSearch play(int lines) {
    core = start();
    running.clear();
    act();
    for (int worker = 0; worker < workers; worker++) {
      request(worker);
    }
    while (!running.isEmpty() && history.size() < lines) {
      advance(running.removeFirst());
    }
    core.onPause(now);
    act();
    return this;
  }

  private ControllerCore<Integer> start() {
    return new ControllerCore<>(
        settings(),
        1,
        saved,
        history,
        new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
        now);
  }

  private ControllerSettings settings() {
    SearchSettings plain =
        SmallSchedule.of(epochCount, 1, steps, perStep, new SearchSettings.Candidates(1, 1, 0))
            .byProgram();
    return new ControllerSettings(
        new SearchSettings(
            plain.epochs(),
            plain.shared(),
            plain.controller(),
            plain.asynchrony(),
            plain.memory(),
            plain.candidates(),
            budget),
        false,
        0,
        new Subject(
            Objectives.REWARD,
            id -> new StreamCursor(id, 0, new float[0]),
            OptionalDouble.empty(),
            Optional.empty(),
            startWith,
            ResultRules.USUAL,
            new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
        new LeaseDesk.Rules(
            "", Duration.ofMinutes(1), SmallParallelism.of(0, 0, false, 1000), 3, 1000),
        new ControllerSettings.Checkpoints(Duration.ofDays(1), Duration.ofDays(2)),
        Optional.of(repeats)
            .filter(times -> times > 0)
            .map(
                times ->
                    new Distinct(
                        space, times, new CounterRandom(seed), isOutdated, Replacement.NEIGHBOUR)));
  }

  private void advance(Running program) {
    Report report =
        Report.of(program.rewards().get(program.rung()), List.of()).promoted(program.rung());
    List<Report> reports = new ArrayList<>(List.of(report));
    if (program.rung() < program.rewards().size() - 1) {
      isStopped = false;
      core.onRung(
          program.lease().id(), "w" + program.worker(), program.rung(), report, program.worker());
      act();
      if (!isStopped) {
        running.add(
            new Running(program.worker(), program.lease(), program.rewards(), program.rung() + 1));
        return;
      }
      reports.set(0, report.asLast());
    } else {
      program.lease().work().architectures().stream()
          .skip(1)
          .map(rewards)
          .forEach(curve -> reports.add(Report.of(curve.get(curve.size() - 1), List.of())));
    }
    now += pace;
    core.onDone(
        program.lease().id(),
        "w" + program.worker(),
        Outcome.Evaluated.of(reports),
        Duration.ZERO,
        now);
    act();
    request(program.worker());
  }

  private void request(int worker) {
    core.onRequest(new WorkerDescription("w" + worker, "cpu", ""), Optional.empty(), worker, now);
    act();
  }

  private void act() {
    for (var actions = core.actions(); !actions.isEmpty(); actions = core.actions()) {
      actions.forEach(this::carryOut);
    }
  }

  private void carryOut(ControllerAction<Integer> action) {
    if (action instanceof ControllerAction.Tell<Integer> tell) {
      isStopped |= tell.message() instanceof WorkerProtocol.StopEvaluation;
      if (tell.message() instanceof WorkerProtocol.LeaseGranted granted) {
        Architecture first = granted.lease().work().architectures().get(0);
        running.add(new Running(tell.worker(), granted.lease(), rewards.apply(first), 0));
      }
    } else if (action instanceof ControllerAction.Draw<Integer> draw) {
      core.onDrawn(draw.from(strategy), strategy.version(), now);
    } else if (action instanceof ControllerAction.Learn<Integer> learn) {
      learned.add(learn.results());
      core.onLearned(strategy.learn(learn.results(), learn.remembered()), now);
    } else if (action instanceof ControllerAction.RecordHistory<Integer> record) {
      history.addAll(record.lines());
    } else if (action instanceof ControllerAction.RecordEpoch<Integer> record) {
      epochs.add(record.epoch());
    } else if (action instanceof ControllerAction.Save<Integer> save) {
      saved = Optional.of(save.search());
      core.onSaved(now);
    } else if (action instanceof ControllerAction.End<Integer> ended) {
      end = Optional.of(ended.how());
    }
  }

  List<Architecture> architectures() {
    return history.stream().map(Trial::architecture).toList();
  }

  Trial best() {
    return ((SearchEnd.Completed) end.orElseThrow()).best();
  }

  /** Returns the status after some time in which nothing happens. */
  Standing after(Duration time) {
    now += time.toNanos();
    Standing standing = core.status(now).standing();
    act();
    return standing;
  }
}
