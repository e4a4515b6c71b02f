package org.actornas.controller.search;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.SearchSettings;

/**
 * Lets several workers share a search. It forms the rounds of shared training, puts results into an
 * order that does not depend on timing, and measures what limits the speed. Results wait here until
 * they count. A checkpoint does not contain them, so a resumed search repeats their tasks. Times
 * are nanoseconds from a monotonic clock.
 */
final class Teamwork {
  /** The most workers that a search asks for. */
  private static final int MOST_USEFUL = 1024;

  private final Team team;
  private final SearchSettings settings;
  private final SearchState state;
  private final SearchLog log;
  private final Round round;
  private final LeaseLength leaseLength;
  private final TimeUse time = new TimeUse();
  private final Paces paces = new Paces();

  /** The latest lease of each unfinished training task. */
  private final Map<Long, Start> starts = new HashMap<>();

  /** The evaluations that wait for the result of an earlier task. */
  private final Map<Long, TaskResult> early = new HashMap<>();

  private int workers;
  private int minibatchesPerLease;

  private record Start(String worker, long time) {}

  Teamwork(Team team, SearchSettings settings, SearchState state, SearchLog log) {
    this.team = team;
    this.settings = settings;
    this.state = state;
    this.log = log;
    this.round = Round.of(team, paces, state::openTraining);
    this.leaseLength = new LeaseLength(settings.shared(), team.longestLease());
    this.minibatchesPerLease = settings.shared().minibatchesPerLease();
  }

  Round round() {
    return round;
  }

  /** Notes the number of workers that are present. */
  void count(int present) {
    workers = present;
    state.learnFrom(stepsPerUpdate());
  }

  private int stepsPerUpdate() {
    return settings.stepsPerUpdate(team.sizeWith(workers));
  }

  /** Returns the work for a task that is leased now. */
  Work lease(Task task, String worker, long now) {
    if (task instanceof Task.Training) {
      round.leased(task, worker, now);
      starts.put(task.id(), new Start(worker, now));
    }
    return state.workFor(task, team.usesRoundsWith(workers));
  }

  /** Chooses the length of the leases for the epoch that is planned now. */
  int planLeases() {
    int length = leaseLength.next(team.isElastic() ? team.sizeWith(workers) : 1);
    if (length != minibatchesPerLease) {
      log.leasesResized(state.epoch(), length);
      minibatchesPerLease = length;
    }
    return length;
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
    if (task instanceof Task.Training) {
      measure(result, transfer, now);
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

  private void measure(TaskResult result, Duration transfer, long now) {
    Task task = result.task();
    Start start = Objects.requireNonNull(starts.remove(task.id()));
    // The result of an expired lease can overtake that of the worker which has the task now.
    if (start.worker().equals(result.worker())) {
      long took = Math.max(1, now - start.time());
      paces.add(result.worker(), (double) took / task.architectures().size());
      leaseLength.finished(task, took, transfer);
    }
  }

  double pace(String worker) {
    return paces.of(worker);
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
    if (state.epochsDone() >= state.epoch()) {
      return Math.max(1, state.openTasks().size());
    }
    return settings.usesSharedWeights()
        ? (settings.shared().minibatches() - 1) / settings.shared().minibatchesPerLease() + 1
        : Math.max(1, state.trialsLeft(MOST_USEFUL));
  }

  Optional<Limit> limit() {
    if (state.epochsDone() >= state.epoch()) {
      return time.limit(
          state.openTasks().size() > workers ? Limit.Cause.COMPUTING : Limit.Cause.FEW_TASKS);
    }
    return time.limit(
        settings.usesSharedWeights() && team.isFullWith(workers)
            ? Limit.Cause.TRAIN_AT_ONCE
            : Limit.Cause.COMPUTING);
  }

  void epochEnded(int epoch) {
    limit().ifPresent(limit -> log.epochLimited(epoch, limit));
    time.epochEnded();
    paces.epochEnded();
  }
}
