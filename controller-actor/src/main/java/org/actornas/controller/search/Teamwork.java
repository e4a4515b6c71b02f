package org.actornas.controller.search;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Share;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.SearchSettings;

/**
 * Lets several workers share a search. It forms the rounds of shared training, puts results into an
 * order that does not depend on timing, and measures what limits the speed. Results wait here until
 * they count. A checkpoint does not contain them, so a resumed search repeats their tasks. Times
 * are nanoseconds from a monotonic clock.
 */
final class Teamwork {

  private final Team team;
  private final SearchSettings settings;
  private final SearchState state;
  private final SearchLog log;
  private final Round round;
  private final LeaseCosts costs = new LeaseCosts();
  private final TimeUse time = new TimeUse();
  private final Crew crew = new Crew();
  private final TeamLimit teamLimit = new TeamLimit();

  /** The evaluations that wait for the result of an earlier task. */
  private final Map<Long, TaskResult> early = new HashMap<>();

  private PhasePlan plan;
  private int workers;
  private int slowWorkers;
  private int expected;
  private int perModel = 1;
  private int minibatchesPerLease;

  Teamwork(Team team, SearchSettings settings, SearchState state, SearchLog log) {
    this.team = team;
    this.settings = settings;
    this.state = state;
    this.log = log;
    this.plan = new PhasePlan(team, settings, Optional.empty(), 0);
    this.round = Round.of(team, crew.training(), state::openTraining, () -> plan.trainers());
    this.minibatchesPerLease = settings.shared().minibatchesPerLease();
    state.divideFinals(models -> partsAmong(fastWorkers(), models));
  }

  Round round() {
    return round;
  }

  /** Notes the workers that are present. */
  void count(List<String> present) {
    workers = present.size();
    slowWorkers = followsWorkers() ? (int) present.stream().filter(crew::isSlow).count() : 0;
    state.learnFrom(stepsPerUpdate());
  }

  /** Notes the number of workers of the nodes that work on the search, or prepare for it. */
  void expect(int count) {
    expected = count;
  }

  /** Whether the speed of the workers decides who gets a task. */
  private boolean followsWorkers() {
    return team.isElastic() && settings.usesSharedWeights();
  }

  private int fastWorkers() {
    return Math.max(1, workers - slowWorkers);
  }

  private int stepsPerUpdate() {
    return settings.stepsPerUpdate(team.sizeWith(Math.min(fastWorkers(), plan.evaluators())));
  }

  /** The most workers that pay in any phase of an epoch. */
  private int crewSize() {
    long steps =
        settings.asynchrony().isOverlapped()
            ? PhasePlan.MOST
            : (long) settings.stepsPerUpdate(team.sizeWith(PhasePlan.MOST))
                + settings.asynchrony().maxLag();
    int tasks = (settings.shared().minibatches() - 1) / settings.shared().minibatchesPerLease() + 1;
    return (int)
        Math.max(
            Math.min(plan.evaluators(), steps),
            Math.min(plan.trainers(), team.sizeWith(Math.min(tasks, PhasePlan.MOST))));
  }

  private boolean movesSlowly() {
    return costs.usual().map(LeaseCosts.Cost::movesSlowly).orElse(team.hasLargeWeights());
  }

  /** Whether a worker would only slow the search down, because it lacks the weights. */
  private boolean isSpare(String worker) {
    return followsWorkers()
        && state.phase().compareTo(Phase.DERIVATION) <= 0
        && movesSlowly()
        && !crew.hasRoomFor(worker, Math.max(2, crewSize()));
  }

  /**
   * Whether a worker should leave the waiting tasks to the others.
   *
   * @param waiting the number of tasks without a lease
   */
  boolean holdsBack(String worker, int waiting) {
    return isSpare(worker)
        || (followsWorkers()
            && state.phase() == Phase.CONTROLLER
            && crew.wouldDelay(worker, waiting));
  }

  /**
   * The order in which waiting workers get tasks, the lowest first. Training goes to the fastest.
   */
  double rank(String worker, boolean forTraining) {
    if (isSpare(worker) || (followsWorkers() && crew.isSlow(worker))) {
      return Double.MAX_VALUE;
    }
    if (followsWorkers() && movesSlowly() && !crew.has(worker)) {
      return Double.MAX_VALUE / 2;
    }
    return forTraining ? crew.training().of(worker) : 0;
  }

  /** When an idle worker should get a leased task too; empty for never. */
  OptionalLong due(Task task) {
    return followsWorkers()
        ? crew.due(task, costs.usual().map(LeaseCosts.Cost::transfer).orElse(0.0))
        : OptionalLong.empty();
  }

  boolean isSlow(String worker) {
    return followsWorkers() && crew.isSlow(worker);
  }

  /** The number of workers that should do a task together. */
  int parts(Task task) {
    return task instanceof Task.ScratchTraining leg && leg.stage() == Phase.FINALS
        ? partsAmong(fastWorkers(), state.modelsInFinals())
        : 1;
  }

  private int partsAmong(int available, int models) {
    return plan.perModel(
        Math.min(teamLimit.most(), team.perModelWith(available, models)), period());
  }

  private int period() {
    return Math.max(Share.SHORTEST_PERIOD, minibatchesPerLease);
  }

  /** Returns the work of each of the workers that get a task now. */
  List<Work> lease(Task task, List<String> holders, long now) {
    if (task instanceof Task.ScratchTraining leg) {
      if (leg.stage() == Phase.FINALS && holders.size() != perModel) {
        perModel = holders.size();
        log.teamsResized(perModel);
      }
      if (team.isElastic()) {
        teamLimit.leased(task, holders.size(), now);
      }
      return holders.size() == 1
          ? List.of(leg.work())
          : IntStream.range(0, holders.size())
              .<Work>mapToObj(
                  part -> leg.work().sharedAs(new Share(part, holders.size(), period())))
              .toList();
    }
    if (settings.usesSharedWeights()) {
      crew.leased(task, holders.get(0), now);
    }
    if (task instanceof Task.Training) {
      round.leased(task, holders.get(0), now);
    }
    // A lease outside a round would make each worker that is about to join pull all weights.
    int size = Math.max(workers, expected);
    return List.of(state.workFor(task, team.usesRoundsWith(size), team.compressesWith(size)));
  }

  void lost(Task task) {
    round.lost(task);
    crew.lost(task);
  }

  void overtaken(Task task, long now) {
    crew.overtaken(task, now);
    lost(task);
  }

  void left(String worker) {
    crew.left(worker);
    teamLimit.workerLeft();
  }

  /** Chooses the length of the leases for the epoch that is planned now. */
  int planLeases() {
    int trainers = costs.usual().isEmpty() ? Math.max(fastWorkers(), expected) : fastWorkers();
    int length =
        plan.leaseLength(team.isElastic() ? Math.min(team.sizeWith(trainers), plan.trainers()) : 1);
    if (length != minibatchesPerLease) {
      log.leasesResized(state.epoch(), length);
      minibatchesPerLease = length;
    }
    return length;
  }

  /** Begins the next round if this one is over. Returns its results in task order; else none. */
  List<TaskResult> endRoundIfOver(long now) {
    List<TaskResult> results = round.endIfOver(now);
    if (!results.isEmpty()) {
      costs.roundEnded();
      plan = new PhasePlan(team, settings, costs.usual(), plan.perStep());
    }
    return results;
  }

  /**
   * Takes a result. Returns the results that count now, in order. Those of training count when
   * their {@link #round} ends.
   *
   * @param transfer how long the worker has waited for the store
   */
  List<TaskResult> finished(TaskResult result, Duration transfer, long now) {
    time.finished(transfer);
    Task task = result.task();
    teamLimit.finished(task, transfer, now);
    OptionalLong took = crew.finished(task, result.worker(), transfer, now);
    if (task instanceof Task.Training) {
      took.ifPresent(nanos -> costs.finished(task, nanos, transfer));
      round.finished(result, now);
      return List.of();
    }
    // Training from scratch is too expensive to repeat, so its result never waits.
    if (team.isElastic()
        || settings.asynchrony().isOverlapped()
        || task instanceof Task.ScratchTraining) {
      return List.of(result);
    }
    early.put(task.id(), result);
    List<TaskResult> due =
        state.openTasks().stream()
            .map(Task::id)
            .takeWhile(early::containsKey)
            .map(early::get)
            .toList();
    due.forEach(each -> early.remove(each.task().id()));
    return due;
  }

  /**
   * Notes what the workers do from now on.
   *
   * @param busy the number of workers with a lease
   * @param isPolicyBusy whether a request to the strategy is open
   */
  void observe(int busy, boolean isPolicyBusy, long now) {
    time.enter(new TimeUse.Moment(workers, busy, idleFor(busy, isPolicyBusy)), now);
  }

  /** Stops measuring while no task may be leased. */
  void rest(long now) {
    time.enter(new TimeUse.Moment(0, 0, Limit.Cause.POLICY), now);
  }

  private Limit.Cause idleFor(int busy, boolean isPolicyBusy) {
    boolean trains = state.openTraining().findAny().isPresent();
    if (!trains && (isPolicyBusy || busy == 0)) {
      return Limit.Cause.POLICY;
    }
    if (team.isFullWith(workers - 1)
        && settings.usesSharedWeights()
        && state.epochsDone() < state.epoch()) {
      return Limit.Cause.TRAIN_AT_ONCE;
    }
    if (followsWorkers() && workers > (trains ? plan.trainers() : plan.evaluators())) {
      return Limit.Cause.TRANSFER;
    }
    long atATime =
        trains
            ? (settings.shared().minibatches() - 1) / minibatchesPerLease + 1
            : state.epochsDone() < state.epoch()
                ? (long) stepsPerUpdate() + settings.asynchrony().maxLag()
                : busy;
    return atATime < workers ? Limit.Cause.FEW_TASKS : Limit.Cause.SLOWEST_WORKER;
  }

  /** The most workers that would make the search end sooner now. */
  int usefulWorkers() {
    if (state.phase() == Phase.FINALS) {
      int models = state.modelsInFinals();
      return Math.max(1, state.openTasks().size() * partsAmong(PhasePlan.MOST, models));
    }
    if (state.phase() == Phase.RETRAINING) {
      return Math.max(1, state.openTasks().size());
    }
    return settings.usesSharedWeights()
        ? crewSize()
        : Math.max(1, state.trialsLeft(PhasePlan.MOST));
  }

  Optional<Limit> limit() {
    if (state.epochsDone() >= state.epoch()) {
      return time.limit(
          (state.phase() == Phase.FINALS ? usefulWorkers() : state.openTasks().size()) > workers
              ? Limit.Cause.COMPUTING
              : Limit.Cause.FEW_TASKS);
    }
    return time.limit(
        settings.usesSharedWeights() && team.isFullWith(workers)
            ? Limit.Cause.TRAIN_AT_ONCE
            : Limit.Cause.COMPUTING);
  }

  void epochEnded(int epoch) {
    limit().ifPresent(limit -> log.epochLimited(epoch, limit));
    time.epochEnded();
    costs.epochEnded();
    double perStep = crew.evaluating().usual() * settings.controller().architecturesPerStep();
    plan = new PhasePlan(team, settings, costs.usual(), perStep);
    crew.epochEnded(Math.max(2, crewSize()));
  }
}
