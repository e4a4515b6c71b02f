package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.actornas.controller.finals.StagesLeft;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.Task;
import org.actornas.controller.task.TaskResult;
import org.actornas.controller.team.ModelLease;
import org.actornas.controller.team.ModelTeams;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.TaskSizes;
import org.slf4j.Logger;

/**
 * Lets several workers train shared weights and finalists. It forms the rounds of shared training,
 * puts results into an order that does not depend on timing, and measures what limits the speed.
 * Results wait here until they count. A checkpoint does not contain them, so a resumed search
 * repeats their tasks. Times are nanoseconds from a monotonic clock.
 */
final class ParallelTraining implements Scaling {

  /**
   * A lease that ranks finalists must have this many minibatches, so no shorter rest is cut off.
   */
  private static final int SHORTEST_RANKED = 150;

  private final Parallelism parallelism;
  private final SearchSettings settings;
  private final SearchSchedule schedule;
  private final Supplier<Logger> log;
  private final Round round;
  private final LeaseCosts costs = new LeaseCosts();
  private final TimeUse time = new TimeUse();
  private final WorkerSpeeds speeds = new WorkerSpeeds();
  private final ModelTeams teams;
  private final LeaseTimes times;
  private final ClosingTime closing;

  /** The evaluations that wait for the result of an earlier task. */
  private final Map<Long, TaskResult> early = new HashMap<>();

  private PhasePlan plan;
  private int workers;
  private int slowWorkers;
  private int expected;
  private long observed;
  private boolean hasBegunFinals;
  private Phase measured = Phase.SHARED;
  private int minibatchesPerLease;

  ParallelTraining(
      Parallelism parallelism,
      SearchSettings settings,
      TaskSizes sizes,
      SearchSchedule schedule,
      Supplier<Logger> log) {
    this.closing = new ClosingTime(sizes, speeds, costs);
    this.parallelism = parallelism;
    this.teams = new ModelTeams(parallelism.teams(), parallelism.isElastic(), log);
    this.times = new LeaseTimes(parallelism.lengths());
    this.settings = settings;
    this.schedule = schedule;
    this.log = log;
    this.plan = new PhasePlan(parallelism, settings, Optional.empty(), 0);
    this.round =
        Round.of(
            parallelism,
            speeds.training(),
            schedule.progress()::openTraining,
            () -> plan.trainers());
    this.minibatchesPerLease = settings.shared().minibatchesPerLease();
    schedule
        .finals()
        .budget()
        .divideBy(models -> partsAmong(fastWorkers(), models), this::teamPeriod, times::fewest);
  }

  @Override
  public boolean mayTrain(String worker, Task task, long now) {
    return round.admits(worker, task, now);
  }

  @Override
  public OptionalLong roundDeadline() {
    return round.deadline();
  }

  @Override
  public void count(List<String> present) {
    workers = present.size();
    if (schedule.phase() == Phase.FINALS && !hasBegunFinals) {
      hasBegunFinals = true;
      present.stream()
          .filter(speeds::isSlow)
          .forEach(worker -> teams.suspect(worker, speeds.slowness(worker), observed));
    }
    slowWorkers = (int) present.stream().filter(this::isSlow).count();
    schedule.progress().policy().learnFrom(stepsPerUpdate());
  }

  @Override
  public void expect(int count) {
    expected = count;
  }

  private int fastWorkers() {
    return Math.max(1, workers - slowWorkers);
  }

  private int stepsPerUpdate() {
    return settings.stepsPerUpdate(
        parallelism.sizeWith(Math.min(fastWorkers(), plan.evaluators())));
  }

  /** The most workers that speed up any phase of an epoch. */
  private int usefulInEpoch() {
    long steps =
        settings.asynchrony().isOverlapped()
            ? PhasePlan.MOST
            : (long) settings.stepsPerUpdate(parallelism.sizeWith(PhasePlan.MOST))
                + settings.asynchrony().maxLag();
    int tasks = (settings.shared().minibatches() - 1) / settings.shared().minibatchesPerLease() + 1;
    return (int)
        Math.max(
            Math.min(plan.evaluators(), steps),
            Math.min(plan.trainers(), parallelism.sizeWith(Math.min(tasks, PhasePlan.MOST))));
  }

  private boolean movesSlowly() {
    return costs.usual().map(LeaseCosts.Cost::movesSlowly).orElse(parallelism.hasLargeWeights());
  }

  /** Whether a worker would only slow the search down, because it lacks the weights. */
  private boolean isSpare(String worker) {
    return parallelism.isElastic()
        && schedule.phase().compareTo(Phase.DERIVATION) <= 0
        && movesSlowly()
        && !speeds.hasRoomFor(worker, Math.max(2, usefulInEpoch()));
  }

  @Override
  public boolean holdsBack(String worker, int waiting) {
    return isSpare(worker)
        || (teams.isSlow(worker) && slowWorkers < workers && waiting <= fastWorkers())
        || (parallelism.isElastic()
            && schedule.phase() == Phase.CONTROLLER
            && speeds.wouldDelay(worker, waiting));
  }

  /** Training goes to the fastest worker. */
  @Override
  public double rank(String worker, boolean forTraining) {
    if (isSpare(worker) || isSlow(worker)) {
      return Double.MAX_VALUE;
    }
    if (parallelism.isElastic() && movesSlowly() && !speeds.has(worker)) {
      return Double.MAX_VALUE / 2;
    }
    return forTraining ? speeds.training().of(worker) : 0;
  }

  @Override
  public OptionalLong due(Task task) {
    return parallelism.isElastic()
        ? speeds.due(task, costs.usual().map(LeaseCosts.Cost::transfer).orElse(0.0))
        : OptionalLong.empty();
  }

  /** The finals measure anew, because a worker may have been slow only for a while. */
  @Override
  public boolean isSlow(String worker) {
    return parallelism.isElastic()
        && (schedule.phase() == Phase.FINALS ? teams.isSlow(worker) : speeds.isSlow(worker));
  }

  @Override
  public int parts(Task task) {
    if (!(task instanceof Task.ModelTraining leg && leg.stage() == Phase.FINALS)) {
      return 1;
    }
    return hasEqualTeams()
        ? equalParts()
        : plan.perModel(
            teams.mostWithSpare(
                task,
                parallelism.sizeWith(fastWorkers()),
                Math.max(1, schedule.openTasks().size())),
            period());
  }

  /** Rivals must train alike. On one machine, the teams decide the result. */
  private boolean hasEqualTeams() {
    return !parallelism.isElastic() || isRanking();
  }

  private boolean isRanking() {
    return schedule.round().filter(at -> at.round() < at.rounds()).isPresent();
  }

  private int equalParts() {
    return partsAmong(fastWorkers(), schedule.finals().models());
  }

  private int partsAmong(int available, int models) {
    return plan.perModel(teams.most(parallelism.sizeWith(available), models), period());
  }

  private int teamPeriod() {
    return teams.averagesGradients() && plan.allowsGradients() ? DataParallel.EVERY_STEP : period();
  }

  private int period() {
    if (parallelism.teams().period() > 0) {
      return Math.max(DataParallel.SHORTEST_PERIOD, parallelism.teams().period());
    }
    return Math.max(
        DataParallel.SHORTEST_PERIOD,
        Math.min(
            minibatchesPerLease,
            Math.max(parallelism.lengths().longest(), settings.shared().minibatchesPerLease())));
  }

  @Override
  public List<Work> lease(Task task, List<String> holders, long now) {
    if (task instanceof Task.ModelTraining leg) {
      closing.leased(leg, DataParallel.cost(holders.size(), teamPeriod()), now);
      times.leased(leg, now);
      return teams.lease(
          leg,
          (Work.TrainModel) schedule.workFor(leg, false, false),
          holders.size(),
          equalParts(),
          teamPeriod(),
          now);
    }
    speeds.leased(task, holders.get(0), now);
    if (task instanceof Task.Training) {
      round.leased(task, holders.get(0), now);
    }
    // A lease outside a round would make each worker that is about to join pull all weights.
    int size = Math.max(workers, expected);
    return List.of(
        schedule.workFor(task, parallelism.usesRoundsWith(size), parallelism.compressesWith(size)));
  }

  @Override
  public void lost(Task task) {
    teams.lost(task);
    round.lost(task);
    speeds.lost(task);
  }

  @Override
  public void overtaken(Task task, long now) {
    speeds.overtaken(task, now);
    lost(task);
  }

  @Override
  public void left(String worker) {
    speeds.left(worker);
    teams.left(worker);
  }

  @Override
  public int planLeases(List<String> devices) {
    int trainers = costs.usual().isEmpty() ? Math.max(fastWorkers(), expected) : fastWorkers();
    int size =
        Math.min(
            parallelism.sizeWith(trainers),
            parallelism.isElastic() ? plan.trainers() : PhasePlan.MOST);
    boolean hasGpus =
        (parallelism.isElastic() && !devices.isEmpty())
            ? devices.stream().allMatch(device -> device.startsWith("gpu"))
            : parallelism.lengths().expectsGpus();
    // The leases of a supernet's program follow times instead.
    OptionalInt onGpus =
        hasGpus && !parallelism.lengths().followTime()
            ? plan.leaseLengthOnGpus(size)
            : OptionalInt.empty();
    int length = onGpus.orElseGet(() -> plan.leaseLength(parallelism.isElastic() ? size : 1));
    if (length != minibatchesPerLease) {
      LogEvent.LEASES_RESIZED.log(log.get(), schedule.epoch(), length);
      minibatchesPerLease = length;
    }
    return length;
  }

  @Override
  public List<TaskResult> endRoundIfOver(long now) {
    List<TaskResult> results = round.endIfOver(now);
    if (!results.isEmpty()) {
      costs.roundEnded();
      plan = new PhasePlan(parallelism, settings, costs.usual(), plan.perStep());
    }
    return results;
  }

  /** The results of training count when their round ends. */
  @Override
  public List<TaskResult> finished(
      TaskResult result, Duration transfer, boolean hasCompiled, long now) {
    Task task = result.task();
    // the tallies have had the waiting of a model's training
    time.waited(
        task instanceof Task.ModelTraining ? Duration.ZERO : transfer, Limit.Cause.TRANSFER);
    if (task instanceof Task.ModelTraining leg) {
      long untrained = ((Outcome.Evaluated) result.outcome()).untrained();
      boolean isWhole = (times.finished(leg, now) || untrained == 0) && !hasCompiled;
      double left = (double) untrained / Math.max(1, leg.until() - leg.finalist().done());
      closing.finished(leg, isWhole ? 1 - left : 0, now);
      teams.finished(task, transfer, isWhole, now);
    }
    OptionalLong took = speeds.finished(task, result.worker(), transfer, hasCompiled, now);
    if (task instanceof Task.Training) {
      took.ifPresent(nanos -> costs.finished(task, nanos, transfer));
      round.finished(result, now);
      return List.of();
    }
    // The training of a model is too expensive to repeat, so its result never waits.
    if (parallelism.isElastic()
        || settings.asynchrony().isOverlapped()
        || task instanceof Task.ModelTraining) {
      return List.of(result);
    }
    early.put(task.id(), result);
    List<TaskResult> due =
        schedule.openTasks().stream()
            .map(Task::id)
            .takeWhile(early::containsKey)
            .map(early::get)
            .toList();
    due.forEach(each -> early.remove(each.task().id()));
    return due;
  }

  @Override
  public void observe(int busy, boolean isPolicyBusy, long now) {
    observed = now;
    time.enter(new TimeUse.Moment(workers, busy, idleFor(busy, isPolicyBusy)), now);
    if (!schedule.progress().hasEpochsLeft() && schedule.phase() != measured) {
      measured = schedule.phase();
      time.restart();
    }
  }

  @Override
  public void rest(long now) {
    time.rest(now);
  }

  private Limit.Cause idleFor(int busy, boolean isPolicyBusy) {
    boolean trains = schedule.progress().openTraining().findAny().isPresent();
    if (!trains && (isPolicyBusy || busy == 0)) {
      return Limit.Cause.POLICY;
    }
    if (schedule.phase() == Phase.FINALS && slowWorkers > 0) {
      return Limit.Cause.SLOWEST_WORKER;
    }
    if (parallelism.isFullWith(workers - 1) && schedule.progress().hasEpochsLeft()) {

      return Limit.Cause.TRAIN_AT_ONCE;
    }
    if (parallelism.isElastic() && workers > (trains ? plan.trainers() : plan.evaluators())) {
      return Limit.Cause.TRANSFER;
    }
    long atATime =
        trains
            ? (settings.shared().minibatches() - 1) / minibatchesPerLease + 1
            : schedule.progress().hasEpochsLeft()
                ? (long) stepsPerUpdate() + settings.asynchrony().maxLag()
                : busy;
    return atATime < workers ? Limit.Cause.FEW_TASKS : Limit.Cause.SLOWEST_WORKER;
  }

  private int mostInFinals() {
    int models = schedule.finals().models();
    List<Optional<Integer>> last = schedule.openTasks().stream().map(teams::ofLastLease).toList();
    if (last.stream().allMatch(Optional::isPresent)) { // a new worker would come too late
      return last.stream().mapToInt(Optional::orElseThrow).sum();
    }
    int equal = models * equalParts();
    return hasEqualTeams() && equal < fastWorkers()
        ? equal
        : models * partsAmong(PhasePlan.MOST, models);
  }

  /** The most workers that the tasks of this phase keep busy. */
  private int mostWorkers() {
    if (schedule.phase() == Phase.FINALS) {
      return Math.max(1, mostInFinals());
    }
    if (schedule.phase() == Phase.RETRAINING) {
      return Math.max(1, schedule.openTasks().size());
    }
    if (schedule.phase() != Phase.DERIVATION) {
      return usefulInEpoch();
    }
    // an autoscaler must not remove the workers that the final stage needs in a moment
    StagesLeft left = schedule.stagesLeft(fastWorkers());
    return Math.max(left.races(), left.steps() > 0 ? partsAmong(PhasePlan.MOST, 1) : 0);
  }

  @Override
  public Advice advice() {
    boolean isInEpoch = schedule.progress().hasEpochsLeft();
    if (parallelism.isFullWith(workers) && isInEpoch) {
      return time.advice(Math.min(workers, mostWorkers()), Limit.Cause.TRAIN_AT_ONCE);
    }
    boolean movesTooMuch = isInEpoch && workers >= Math.max(plan.trainers(), plan.evaluators());
    return time.advice(mostWorkers(), movesTooMuch ? Limit.Cause.TRANSFER : Limit.Cause.FEW_TASKS);
  }

  @Override
  public boolean endsEarly(ModelLease lease, String worker, StepTally tally, long now) {
    boolean changesTeam =
        teams.shouldChange(lease, worker, tally, parts(lease.task()), equalParts(), now);
    time.waited(
        tally.waiting(),
        teams.hasSlowMember(lease) ? Limit.Cause.SLOWEST_WORKER : Limit.Cause.TRANSFER);
    boolean isLong =
        worker.equals(lease.workers().get(0)) && times.isLongEnough(lease.task(), tally, now);
    if (isRanking() && lease.task().until() - tally.minibatches() < SHORTEST_RANKED) {
      return false;
    }
    return isLong
        || (parallelism.isElastic() && changesTeam)
        || ((parallelism.isElastic() || parallelism.lengths().followTime())
            && schedule.finals().isOverdue(lease.task(), tally.minibatches()));
  }

  @Override
  public double closingNanos(long now) {
    return closing.nanos(schedule.stagesLeft(fastWorkers()), fastWorkers(), now);
  }

  @Override
  public void epochEnded() {

    time.epochEnded();
    costs.epochEnded();
    double perStep = speeds.evaluating().usual() * settings.controller().architecturesPerStep();
    plan = new PhasePlan(parallelism, settings, costs.usual(), perStep);
    speeds.epochEnded(Math.max(2, usefulInEpoch()));
  }
}
