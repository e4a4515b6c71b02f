package org.actornas.controller.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.Leases;
import org.actornas.controller.scaling.Advice;
import org.actornas.controller.scaling.Scaling;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchProgress;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.controller.task.TaskResult;
import org.actornas.controller.team.ModelLease;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Claim;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.RunProgress;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.SampledArchitecture;

/**
 * The decision logic of the controller. The caller reports each event, and then carries out the
 * resulting {@link #actions}.
 *
 * <p>The core sends the policy and the memory buffer one request at a time, and waits for the
 * answer. It takes a checkpoint only when no request is pending, so that the saved parts are
 * consistent. The saved weights may already contain updates from unfinished tasks. The weight store
 * remembers the outcomes of these tasks, so repeating one does not change the weights again.
 *
 * <p>Times are nanoseconds from a monotonic clock.
 *
 * @param <W> the type of a worker's address, for example {@code ActorRef}
 */
public final class ControllerCore<W> {
  private final SearchSchedule schedule;
  private final SearchProgress progress;
  private final Optional<String> ifTaskFails;
  private final Budget budget;

  private final FirstRemarks remarks;
  private final SearchUnits units;
  private final LeaseDesk<W> desk;
  private final Scaling scaling;
  private final SearchLog log;
  private final SearchHealth health;
  private final PhaseClock clock;
  private final EpochTime epochTime = new EpochTime();
  private final ProgressLog progressLog;
  private final LearningCurves curves = new LearningCurves();
  private final CheckpointSchedule checkpoints;
  private final List<ControllerAction<W>> actions = new ArrayList<>();

  private final StrategyRequests<W> requests = new StrategyRequests<>();
  private Effort effort;
  private boolean isPaused;
  private boolean isBudgetLogged;

  private State state = State.SEARCHING;
  private long now;

  /** The time of the tick that was last asked for, until the next one arrives. */
  private OptionalLong alarm = OptionalLong.empty();

  /** Whether the search has ended, and whether its final state is saved. */
  private enum State {
    SEARCHING,
    /** The search is over, but its final state is not saved. */
    OVER,
    /** The final checkpoint is being written. */
    SAVING_END,
    /** The search has failed, and an earlier checkpoint is still being written. */
    FAILING,
    FINISHED
  }

  /**
   * @param term the leadership term
   * @param saved the state to resume from; empty for a new search
   * @param history the lines that a program's evaluations had recorded when the state was saved
   */
  public ControllerCore(
      ControllerSettings settings,
      long term,
      Optional<SearchSnapshot> saved,
      List<Trial> history,
      SearchLog log,
      long now) {
    this.log = log;
    this.now = now;
    this.schedule = settings.newSchedule(log.ofSchedule());
    this.progress = schedule.progress();
    ResultRules rules = settings.subject().resultRules();
    this.ifTaskFails = rules.ifTaskFails();
    this.budget = settings.search().budget();
    saved.ifPresent(snapshot -> schedule.restore(snapshot, history));
    this.remarks = new FirstRemarks(history, log);
    this.units = new SearchUnits(progress.objectives(), budget.has(Budget.Part.TARGET), history);
    this.scaling =
        Scaling.of(
            schedule,
            settings.leases().parallelism(),
            settings.search(),
            settings.subject().finalsRules().sizes(),
            log.logger());
    this.progressLog = new ProgressLog(now);
    this.desk = new LeaseDesk<>(settings.leases(), term, new Tasks(), scaling, log.logger(), now);
    this.health = new SearchHealth(log, settings.subject().guessing(), rules.ifDiverged());
    this.effort = saved.map(SearchSnapshot::effort).orElse(Effort.NONE);
    this.clock = new PhaseClock(schedule.phase(), effort.nanos(), now);
    this.checkpoints = new CheckpointSchedule(settings.checkpoints(), log, now);
    log.searchPlanned(settings);
    if (saved.isPresent()) {
      log.searchResumed(term, schedule);
    }
    log.phaseStarted(schedule.epoch(), schedule.phase());
    schedule.openTasks().forEach(desk::add);
    proceed();
  }

  /** Gives the lease desk access to the search. */
  private final class Tasks implements LeaseDesk.Search<W> {

    @Override
    public long weightsVersion() {
      return schedule.weightsVersion();
    }

    @Override
    public void tell(W worker, WorkerProtocol message) {
      actions.add(new ControllerAction.Tell<>(worker, message));
    }

    @Override
    public void giveUp(String reason) {
      fail(reason);
    }

    @Override
    public void exhausted(Leases.Lost lost, String reason) {
      if (ifTaskFails.isPresent()) {
        fail(reason + ". " + ifTaskFails.get());
        return;
      }
      schedule
          .reportOfAbandoned(lost.task(), reason)
          .map(report -> Outcome.Evaluated.of(List.of(report)))
          .ifPresentOrElse(
              outcome -> onDone(lost.id(), lost.worker(), outcome, Duration.ZERO, now),
              () -> fail(reason));
    }
  }

  /** Returns the actions since the last call, in order. */
  public List<ControllerAction<W>> actions() {
    List<ControllerAction<W>> all = List.copyOf(actions);
    actions.clear();
    return all;
  }

  // ---- workers

  /**
   * Handles a request for work.
   *
   * @param currentLease the lease that the worker is about to finish; empty if the worker is idle
   */
  public void onRequest(WorkerDescription worker, Optional<LeaseId> currentLease, W ref, long now) {
    this.now = now;
    if (desk.request(worker, currentLease, ref, now)) {
      actions.add(new ControllerAction.Watch<>(worker.id(), ref));
    }
    proceed();
  }

  /** Handles a worker that withdraws its request for work. */
  public void onWithdraw(String workerId, Optional<LeaseId> currentLease, W ref) {
    desk.withdraw(workerId, currentLease, ref);
  }

  /** Extends a lease. */
  public void onRenew(LeaseId lease, String workerId, W ref, long now) {
    this.now = now;
    desk.renew(lease, workerId, ref, now);
  }

  /** Handles the latest steps of a model's training, and ends its lease early if that pays. */
  public void onSteps(LeaseId lease, String workerId, StepTally tally, W ref, long now) {
    this.now = now;
    ModelLease held = desk.modelLease(lease, workerId).orElse(null);
    if (held == null) {
      return;
    }
    curves
        .add(held.task(), held.workers().size(), tally)
        .ifPresent(
            point -> {
              log.trainingProgress(point);
              actions.add(new ControllerAction.RecordTraining<>(point));
            });
    reviewBudget();
    if (scaling.endsEarly(held, workerId, tally, now)) {
      actions.add(new ControllerAction.Tell<>(ref, new WorkerProtocol.EndLease(lease)));
    }
    proceed();
  }

  /**
   * Handles a result.
   *
   * @param transfer how long the worker has waited for the store since its last result
   */
  public void onDone(LeaseId lease, String workerId, Outcome outcome, Duration transfer, long now) {
    onDone(new ControllerProtocol.WorkDone(lease, workerId, outcome, transfer), now);
  }

  /** Handles a result, for which the worker may have waited for the compiler. */
  public void onDone(ControllerProtocol.WorkDone done, long now) {
    this.now = now;
    LeaseId lease = done.lease();
    String workerId = done.workerId();
    Outcome outcome = done.outcome();
    schedule.finals().budget().compiled(done.compiling(), schedule.phase());
    Optional<Report> failed = schedule.loop().suspectFailure(outcome);
    if (failed.isPresent() && desk.repeats(lease, workerId, failed.get().failure(), now)) {
      proceed();
      return;
    }

    Optional<Task> task = desk.complete(lease, workerId, outcome, now);
    if (task.isPresent()) {
      desk.ended(task.get(), workerId, failed.isEmpty(), now);
      scaling
          .finished(
              new TaskResult(task.get(), workerId, units.converted(outcome)),
              done.transfer(),
              done.compiling().isPositive(),
              now)
          .forEach(this::count);
      proceed();
    }
  }

  private void count(TaskResult result) {
    effort = effort.plus(result.outcome());
    if (!progress.hasEpochsLeft()) {
      reviewBudget(); // the result may end a round of the finals
    }
    happened(SearchEvent.ofResult(result.task(), result.worker(), result.outcome()));
  }

  private void endRoundIfOver() {
    List<TaskResult> results = state == State.SEARCHING ? scaling.endRoundIfOver(now) : List.of();
    if (!results.isEmpty()) {
      actions.add(new ControllerAction.MergeRound<>());
      results.forEach(this::count);
    }
  }

  /**
   * Handles a program that has reached a rung. If too many other programs had better rewards at
   * that rung, the worker is told to stop the program. If the worker has lost the lease, nothing
   * happens.
   *
   * @param report the program's report so far. The lease has only one architecture
   */
  public void onRung(LeaseId lease, String workerId, int rung, Report report, W ref) {
    if (!desk.isHeld(lease, workerId)) {
      return;
    }
    Report converted = units.converted(report);
    // A trial whose unit cannot be compared runs on. Its result ends the search.
    if (!converted.endsSearch()
        && !schedule.loop().goesOn(lease.taskId(), workerId, rung, converted.reward())) {
      actions.add(new ControllerAction.Tell<>(ref, new WorkerProtocol.StopEvaluation(lease)));
    }
  }

  /**
   * Handles a lease that a worker gives back.
   *
   * @param isLost whether the failure is unrelated to the task, for example because the store does
   *     not answer. Such a failure does not count towards the attempt limit
   */
  public void onFailed(LeaseId lease, String workerId, String reason, boolean isLost, long now) {
    this.now = now;
    desk.fail(lease, workerId, reason, isLost, now);
    proceed();
  }

  /** Handles the nodes that work on the search or prepare for it, and their number of workers. */
  public void onExpected(List<String> nodes, int workers, long now) {
    this.now = now;
    scaling.expect(workers);
    desk.expect(nodes);
    proceed();
  }

  /** Keeps trials for the workers that have run them since the last leader ended. */
  public void onReserved(List<Claim> claims, long now) {
    this.now = now;
    desk.reserve(claims, now);
    proceed();
  }

  /** Handles a worker's termination. */
  public void onWorkerGone(String workerId, W ref, long now) {
    this.now = now;
    desk.leave(workerId, ref, now);
    proceed();
  }

  /** Checks whether leases have expired, and whether a checkpoint or the end of a round is due. */
  public void onTick(long now) {
    this.now = now;
    alarm = OptionalLong.empty();
    desk.checkDeadlines(now);
    if (budget.has(Budget.Part.TIME) && state == State.SEARCHING && desk.busyCount() > 0) {
      checkpoints.changed(); // the time of a long trial must survive a crash
    }
    reviewCheckpoints();
    proceed();
  }

  // ---- the policy and the memory buffer

  /** The policy has sampled cells. */
  public void onDrawn(List<SampledArchitecture> samples, long policyVersion, long now) {
    this.now = now;
    Next.Sample asked = requests.close(Next.Sample.class);
    List<Architecture> cells = samples.stream().map(SampledArchitecture::architecture).toList();
    List<Double> entropies = samples.stream().map(SampledArchitecture::entropy).toList();
    switch (asked.purpose()) {
      case TRAINING -> {
        if (schedule.loop().admits(asked)) { // a stale step may have made this epoch the last
          happened(new SearchEvent.TrainingSampled(cells, scaling.planLeases(desk.devices())));
        }
      }
      case STEP -> {
        reviewBudget(); // it may have been reached while the strategy was busy
        if (schedule.loop().admits(asked)) {
          happened(
              new SearchEvent.StepSampled(
                  policyVersion,
                  cells,
                  entropies,
                  samples.stream().map(SampledArchitecture::logProbability).toList(),
                  samples.stream()
                      .filter(SampledArchitecture::isReplacement)
                      .map(SampledArchitecture::architecture)
                      .toList()));
        }
      }
      case CANDIDATES -> {
        health.sampled(
            schedule.epoch(),
            entropies.stream().mapToDouble(Double::doubleValue).average().orElseThrow());
        happened(new SearchEvent.CandidatesSampled(policyVersion, cells, entropies));
      }
      case MEMORY -> actions.add(requests.store(asked, schedule.progress().epochOfMemory(), cells));
    }
    proceed();
  }

  /** The memory buffer has stored the cells that were sampled for it. */
  public void onStored(int size, long now) {
    this.now = now;
    happened(new SearchEvent.MemoryStored(requests.close(Next.Sample.class).count(), size));
    proceed();
  }

  /** Handles the memory buffer's sample of cells for the policy to reconstruct. */
  public void onRemembered(List<Architecture> cells, long now) {
    this.now = now;
    actions.add(requests.remembered(cells));
    proceed();
  }

  /** The policy has learned from a step. */
  public void onLearned(Learned learned, long now) {
    this.now = now;
    Next.Update update = requests.close(Next.Update.class);
    happened(
        new SearchEvent.PolicyUpdated(
            learned.update(), learned.meanWeight(), update.results().steps()));
    log.policyUpdated(update.counter(), learned.update(), progress);
    proceed();
  }

  /** The policy has failed, so the search ends. */
  public void onPolicyFailed(String reason) {
    fail("the policy failed: " + reason);
  }

  /** The user's strategy has proposed nothing, so the search saves its results and ends. */
  public void onProposalFailed(String reason, long now) {
    this.now = now;
    var _ = requests.close(Next.Sample.class);
    if (state == State.SEARCHING) {
      end(new SearchEnd.Failed(reason), true);
    }
    saveIfDue();
  }

  // ---- checkpoints

  /** The checkpoint that was being written is on disk. */
  public void onSaved(long now) {
    this.now = now;
    checkpoints.succeeded();
    if (state == State.SAVING_END) {
      finish();
    }
    saveEnded();
  }

  /** The checkpoint that was being written could not be saved. The previous one still exists. */
  public void onNotSaved(String reason, long now) {
    this.now = now;
    checkpoints.failed(reason, now);
    if (state == State.SAVING_END) {
      state = State.FINISHED;
      actions.add(new ControllerAction.Break<>("its end cannot be saved: " + reason));
    }
    saveEnded();
  }

  private void saveEnded() {
    if (state == State.FAILING) {
      finish();
    }
    reviewCheckpoints();
    if (isPaused && !checkpoints.isRequested()) {
      actions.add(new ControllerAction.Rest<>());
    }
    proceed();
  }

  private void reviewCheckpoints() {
    if (checkpoints.review(now)) {
      updateLeasing();
    }
  }

  private void saveIfDue() {
    if (requests.isOpen() || state == State.FINISHED || !checkpoints.isDue(now)) {
      return;
    }
    checkpoints.begin(now);
    if (state == State.OVER) {
      state = State.SAVING_END;
    }
    actions.add(
        new ControllerAction.Save<>(
            schedule.snapshot().after(effort.lasting(clock.spent(now))),
            state == State.SAVING_END));
  }

  // ---- users

  /** Stops leasing until {@link #onContinue}. */
  public void onPause(long now) {
    this.now = now;
    isPaused = true;
    checkpoints.request();
    updateLeasing();
    proceed();
  }

  /** Resumes leasing. */
  public void onContinue(long now) {
    this.now = now;
    isPaused = false;
    updateLeasing();
    proceed();
  }

  private void updateLeasing() {
    if (isPaused || checkpoints.holdsWork()) {
      desk.pause();
    } else {
      desk.goOn(now);
    }
  }

  /** Ends the search early and keeps its best result so far. */
  public void onStop(String reason, long now) {
    this.now = now;
    if (state == State.SEARCHING) {
      log.searchStopped(schedule, reason);
      end(schedule.stopped(reason));
      saveIfDue();
    }
  }

  /** The progress of the search and of its workers. */
  public Status status() {
    Optional<String> trouble = checkpoints.trouble(now);
    Advice advice = advice();
    return new Status(
        standing(),
        desk.statuses(),
        trouble.orElse(desk.lastFailure()),
        trouble.isPresent() ? 0 : desk.sinceLastFailure(now).toSeconds(),
        checkpoints.age(now).toSeconds(),
        trouble.isPresent(),
        advice.limit(),
        advice.usefulWorkers());
  }

  private Advice advice() {
    return state == State.SEARCHING && !isPaused ? scaling.advice() : Advice.NONE;
  }

  /** The one source of the progress, the best value and the time left that users see. */
  private Standing standing() {
    Standing standing = schedule.standing();
    return standing
        .withRemaining(Math.rint(remainingNanos(standing) / 1e9))
        .plus(curves.latest().map(TrainingPoint::metrics).orElse(List.of()));
  }

  private int usefulOfPresent() {
    return Math.min(desk.workerCount(), scaling.advice().usefulWorkers());
  }

  private double remainingNanos(Standing standing) {
    if (state != State.SEARCHING) {
      return 0;
    }
    if (desk.isPaused() || desk.workerCount() == 0) {
      return Double.NaN;
    }
    Optional<BudgetUse> use = BudgetUse.in(standing);
    if (use.isPresent()) {
      return use.get().remaining().map(left -> 1e6 * (double) left.toMillis()).orElse(Double.NaN);
    }
    int epochs = standing.epochs() - progress.epochsDone();

    return (epochs > 0 ? epochTime.nanos(epochs, usefulOfPresent()) : 0)
        + scaling.closingNanos(now);
  }

  /** The progress for the run's folder; empty if the search is over. */
  public Optional<RunProgress> progress(long now) {
    return state == State.SEARCHING
        ? Optional.of(
            RunProgress.of(status(now).standing(), effort.lasting(clock.spent(now)).time()))
        : Optional.empty();
  }

  /** The status with the time until now, which a long trial would otherwise leave outdated. */
  public Status status(long now) {
    this.now = now;
    if (!budget.parts().isEmpty()) {
      proceed();
    }
    return status();
  }

  /** The current epoch, from 1. */
  public int epoch() {
    return schedule.epoch();
  }

  // ---- the search

  private void happened(SearchEvent event) {
    desk.moved(now);
    checkpoints.changed();

    Effects effects = schedule.apply(event);

    if (!effects.history().isEmpty()) {

      actions.add(
          new ControllerAction.RecordHistory<>(
              effects.history().stream().map(remarks::sift).toList()));
    }
    if (event instanceof SearchEvent.RewardAccepted accepted) {
      Objective objective = progress.objectives().main();
      effects.history().forEach(line -> log.rewardAccepted(accepted.taskId(), line, objective));
      effects.history().forEach(line -> checkpoints.evaluated(line.result()));
    } else if (event instanceof SearchEvent.ModelTrained trained) {
      recordValidation(trained);
      checkpoints.request(); // save now, because the training of a model is expensive to repeat
    }
    effects.newBest().ifPresent(best -> log.bestImproved(best, progress.objectives()));
    effects.stale().forEach(log::rewardStale);
    effects.tasks().forEach(this::begin);
  }

  private void recordValidation(SearchEvent.ModelTrained event) {
    Task.ModelTraining task = event.task();
    if (task.stage() == Phase.FINALS) {
      double value = progress.objectives().of(event.trial());
      actions.add(
          new ControllerAction.RecordTraining<>(
              TrainingPoint.ofValidation(
                  task.finalist().name(), task.until(), task.total(), value)));
    }
  }

  private void begin(Task task) {
    String source = task instanceof Task.Scoring ? Trial.Origin.TRIAL : Trial.Origin.GIVEN;
    schedule
        .loop()
        .knownOutcome(task)
        .ifPresentOrElse(
            known -> happened(SearchEvent.ofResult(task, source, known)), () -> desk.add(task));
  }

  /**
   * Starts all work that is ready. Granting leases can empty the task queue, so the policy is then
   * asked for more architectures.
   */
  private void proceed() {
    scaling.count(desk.present());
    endRoundIfOver();
    askPolicy();
    desk.grant(now);
    askPolicy();
    if (!budget.parts().isEmpty()) { // a search that is paused or waits for workers spends nothing
      clock.hold(desk.workerCount() == 0 || (desk.isPaused() && desk.busyCount() == 0), now);
    }
    if (state != State.SEARCHING || desk.isPaused()) {
      scaling.rest(now);
      epochTime.observe(0, 0, now);
    } else {
      scaling.observe(desk.busyCount(), requests.isOpen(), now);
      epochTime.observe(usefulOfPresent(), desk.busyCount(), now);
      if (progressLog.isDue(schedule, desk.workerCount(), now)) {
        log.searchProgress(standing(), schedule.round(), desk.workerCount(), advice());
      }
    }
    if (state == State.SEARCHING) {
      LongStream.concat(scaling.roundDeadline().stream(), desk.nextChance(now).stream())
          .min()
          .ifPresent(this::wakeAt);
    }
  }

  private void wakeAt(long time) {
    if (alarm.isEmpty() || time - alarm.getAsLong() < 0) {
      alarm = OptionalLong.of(time);
      actions.add(new ControllerAction.Wake<>(Duration.ofNanos(Math.max(1, time - now))));
    }
  }

  private void reviewBudget() {
    if (budget.parts().isEmpty() || state != State.SEARCHING) {
      return;
    }
    Optional<Budget.Part> reached =
        schedule.reviewBudget(effort.lasting(clock.spent(now)), desk.workerCount());
    if (reached.isPresent() && !isBudgetLogged) {
      isBudgetLogged = true;
      log.budgetReached(budget, reached.get(), progress.runningTrials());
    }
  }

  private void askPolicy() {
    schedule.loop().hopeless().filter(any -> state == State.SEARCHING).ifPresent(this::end);
    while (state == State.SEARCHING && !requests.isOpen()) {
      reviewBudget();
      if (clock.enter(schedule.phase(), now)) {
        log.phaseStarted(schedule.epoch(), schedule.phase());
      }
      saveIfDue();
      Optional<Next> due = next();
      if (due.isEmpty()) {
        return;
      }
      Next next = due.get();
      if (next instanceof Next.EndEpoch end) {
        endEpoch(end.epoch());
      } else if (next instanceof Next.Finish) {
        end(schedule.finished());
      } else {
        actions.add(requests.open(next, schedule));
      }
    }
    saveIfDue();
  }

  /**
   * Returns the next action; empty if the controller must wait for workers. Idle time is used to
   * prepare the strategy's next update.
   */
  private Optional<Next> next() {
    Next next = schedule.next(desk::lacksTasks);
    return next instanceof Next.Wait
        ? progress
            .preparation()
            .filter(each -> !requests.isPrepared(each.counter()))
            .map(Next.class::cast)
        : Optional.of(next);
  }

  private void endEpoch(EpochSummary epoch) {
    Duration took = clock.epochEnded(now);
    epochTime.epochEnded(now);
    Standing standing = schedule.standing();
    log.epochFinished(epoch, took);
    health.epochEnded(epoch);
    scaling.advice().limit().ifPresent(limit -> log.epochLimited(epoch.epoch(), limit));
    scaling.epochEnded();
    happened(new SearchEvent.EpochEnded());
    actions.add(
        new ControllerAction.RecordEpoch<>(
            epoch, standing.withRemaining(standing().remainingSeconds()), took));
    checkpoints.request();
  }

  private void fail(String reason) {
    if (state == State.SEARCHING) {
      end(new SearchEnd.Failed(reason));
    }
  }

  /**
   * Ends the search. A failed search gets no final checkpoint, so that it can be resumed from a
   * checkpoint before the failure.
   */
  private void end(SearchEnd how) {
    end(how, !(how instanceof SearchEnd.Failed));
  }

  private void end(SearchEnd how, boolean saves) {
    state = State.OVER;
    desk.close();
    actions.add(
        new ControllerAction.End<>(how, progress.epochsDone(), effort.lasting(clock.spent(now))));
    if (saves) {
      checkpoints.request();
    } else if (checkpoints.isSaving()) {
      state = State.FAILING; // whoever hears of the end may copy or resume the folder at once
    } else {
      finish();
    }
  }

  private void finish() {
    state = State.FINISHED;
    actions.add(new ControllerAction.Finish<>());
  }
}
