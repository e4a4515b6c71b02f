package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.controller.finals.ClosingPhases;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingTally;

/**
 * The loop of the tuner, in which a program evaluates each architecture by itself. A trial can take
 * hours, so the strategy proposes an architecture only when a worker waits for one. It learns from
 * results in the order of their arrival.
 *
 * <pre>
 *   CONTROLLER ------> MEMORY ------> EPOCH_END ---> CONTROLLER of the next epoch, or DONE
 * </pre>
 *
 * An epoch only groups trials for the record and the memory buffer. No trial waits for its end.
 */
public final class TrialSchedule implements SearchSchedule {
  private final SearchSettings settings;
  private final Objectives objectives;
  private final ScheduleLog log;
  private final SuccessiveHalving halving = new SuccessiveHalving();
  private final Coverage coverage;
  private final Confirmations confirmations;
  private final TrialFailures failures;
  private final Spending spending;
  private final SearchProgress progress;
  private final PolicyProgress policy;
  private boolean areConfirmationsLogged;

  /**
   * Creates the schedule of a new search.
   *
   * @param usesMemory whether the strategy fills and reads the memory buffer
   * @param rewardEntropyWeight the weight of an architecture's entropy in its reward
   * @param distinct empty if the search evaluates whatever the strategy proposes, even again
   */
  public TrialSchedule(
      SearchSettings schedule,
      boolean usesMemory,
      float rewardEntropyWeight,
      Subject subject,
      Optional<Distinct> distinct,
      ScheduleLog log) {
    this.settings = schedule.byProgram();
    this.objectives = subject.objectives();
    this.log = log;
    this.coverage = new Coverage(distinct, subject.named());
    this.confirmations = new Confirmations(settings.budget().confirmations(), objectives);
    this.failures = new TrialFailures(settings);
    this.spending = new Spending(settings, objectives, 100);
    this.progress =
        new SearchProgress(
            settings,
            usesMemory,
            new ControllerSteps.Rewards(
                objectives, rewardEntropyWeight, coverage.repeats(), false, halving::rewardsOf),
            Phase.CONTROLLER);
    this.policy = progress.policy();
  }

  @Override
  public Next next(BooleanSupplier lacksTasks) {
    if (progress.awaitsFirstMemory()) {
      return progress.sampleForMemory();
    }
    return switch (phase()) {
      case CONTROLLER ->
          progress
              .dueUpdate()
              .or(() -> nextTrial().filter(any -> lacksTasks.getAsBoolean()))
              .orElseGet(Next.Wait::new);
      case MEMORY -> progress.sampleForMemory();
      case EPOCH_END -> new Next.EndEpoch(summary());
      default -> new Next.Finish();
    };
  }

  @Override
  public Effects apply(SearchEvent event) {
    return switch (event) {
      case SearchEvent.StepSampled sampled -> planTrial(sampled);
      case SearchEvent.RewardAccepted accepted -> acceptResult(accepted);
      case SearchEvent.PolicyUpdated updated -> finishUpdate(updated);
      case SearchEvent.MemoryStored stored -> progress.finishMemory(stored);
      case SearchEvent.EpochEnded ended -> endEpoch(ended);
      default -> throw progress.impossible(event);
    };
  }

  // ---- starting a trial

  /** Returns the trial that may start now: a new architecture, or a confirmation. */
  private Optional<Next> nextTrial() {
    if (!trialIsDue()) {
      return Optional.empty();
    }
    if (isConfirming()) {
      return confirmations
          .next(runningOnce())
          .map(
              again ->
                  new Next.Sample(
                      Next.Purpose.STEP, progress.nextArchitecture(), 1, Optional.of(again)));
    }
    return Optional.of(
        progress.sample(Next.Purpose.STEP, allowed(settings.controller().architecturesPerStep())));
  }

  private boolean trialIsDue() {
    long steps = (settings.mostEpochs() - epoch() + 1L) * settings.controller().steps();
    return !isClosed() && policy.sampledInPhase() < steps;
  }

  @Override
  public Next.Guidance guidance(Next.Sample sample) {
    List<Architecture> running = progress.running();
    if (sample.purpose() != Next.Purpose.STEP || sample.confirmed().isPresent()) {
      return new Next.Guidance(
          sample.confirmed().stream().toList(), running, Optional.empty(), List.of());
    }
    return coverage.guidance(sample.count(), running);
  }

  @Override
  public boolean admits(Next.Sample step) {
    return !isClosed() && step.confirmed().isPresent() == isConfirming();
  }

  private Effects planTrial(SearchEvent.StepSampled event) {
    progress.require(phase() == Phase.CONTROLLER && trialIsDue(), event);
    if (!areConfirmationsLogged && isConfirming()) {
      areConfirmationsLogged = true;
      log.confirmationsStarted(settings.budget().confirmations());
    }
    coverage.tried(event.architectures());
    spending.started(event.architectures().size());
    return progress.planSteps(event);
  }

  @Override
  public Optional<Outcome> knownOutcome(Task task) {
    List<Report> known =
        task.architectures().stream()
            .filter(one -> !confirmations.isRival(one))
            .flatMap(one -> coverage.givenResult(one).stream())
            .toList();
    return Optional.<List<Report>>of(known)
        .filter(all -> all.size() == task.architectures().size())
        .map(Outcome.Evaluated::of);
  }

  // ---- early stopping

  /** A confirmation is never stopped. Confirmations do not run beside other trials. */
  @Override
  public boolean goesOn(long task, String worker, int rung, double reward) {
    if (runningOnce().stream().anyMatch(confirmations::isRival)) {
      return true;
    }
    boolean goesOn = halving.goesOn(rung, task, reward);
    log.evaluationCompared(task, worker, rung, reward, goesOn);
    return goesOn;
  }

  // ---- results

  @Override
  public Optional<Report> suspectFailure(Outcome outcome) {
    return outcome instanceof Outcome.Evaluated all
        ? all.reports().stream().filter(Report::isWorthRepeating).findFirst()
        : Optional.empty();
  }

  private Effects acceptResult(SearchEvent.RewardAccepted event) {
    Effects effects =
        progress.acceptReward(
            event,
            line -> confirmations.isRival(line.architecture()) ? line.asConfirmation() : line);
    List<Trial> trials = effects.history();
    trials.forEach(confirmations::add);
    spending.ended(trials);
    failures.count(trials);
    Optional<Trial> newBest =
        best()
            .filter(best -> !best.confirms() && objectives.accepts(best.result()))
            .filter(best -> trials.stream().anyMatch(line -> line.step() == best.step()));
    return new Effects(effects.tasks(), trials, effects.stale(), newBest);
  }

  private Effects finishUpdate(SearchEvent.PolicyUpdated event) {
    Effects effects = progress.finishUpdate(event);
    if (phase() == Phase.CONTROLLER && (progress.hasLearnedAllSteps() || isExhausted())) {
      progress.endSteps();
    }
    return effects;
  }

  private Effects endEpoch(SearchEvent.EpochEnded event) {
    progress.require(phase() == Phase.EPOCH_END, event);
    if (hasAnotherEpoch()) {
      progress.beginNextEpoch(Phase.CONTROLLER);
    } else { // keep the last epoch's metrics for the status
      progress.enter(Phase.DONE);
    }
    return Effects.NONE;
  }

  private boolean hasAnotherEpoch() {
    return epoch() < settings.mostEpochs() && !isExhausted();
  }

  // ---- confirmations

  private boolean isConfirming() {
    return confirmations.haveTurn(spending, runningOnce(), triesNoMore());
  }

  /** The architecture of each running step. */
  private List<Architecture> runningOnce() {
    return policy.openTasks().stream().map(task -> task.architectures().get(0)).toList();
  }

  // ---- the budget

  @Override
  public Optional<Budget.Part> reviewBudget(Effort spent, int workers) {
    confirmations.shareAmong(workers);
    if (!coverage.awaitsGivenResults()) { // they cost nothing, so no budget cuts them off
      spending.review(spent.time(), best());
    }
    if (phase() == Phase.CONTROLLER && isExhausted()) {
      if (epoch() > 1 && policy.updatesInPhase() == 0) {
        progress.dropEpoch();
      } else {
        progress.endSteps();
      }
    }
    return spending.reached();
  }

  private long evaluationsLeft() {
    return spending.reached().isPresent() ? 0 : spending.evaluationsLeft();
  }

  /** How many of some further architectures may be tried. */
  private int allowed(int wanted) {
    return (int) Math.min(wanted, evaluationsLeft());
  }

  /**
   * Whether no new architecture may be tried, because the search space or the budget is used up.
   */
  private boolean triesNoMore() {
    return coverage.isComplete() || allowed(1) <= 0;
  }

  /** Whether no further trial may start, not even a confirmation. */
  private boolean isClosed() {
    return isConfirming()
        ? confirmations.areAllStarted(spending, runningOnce(), triesNoMore())
        : triesNoMore();
  }

  private boolean isExhausted() {
    return isClosed() && policy.isIdle();
  }

  /** The trials that are running or that the budget still allows, up to a limit. */
  public int trialsLeft(int most) {
    long ofEpochs = settings.mostTrials() - (epoch() - 1) * settings.trialsPerEpoch();
    long allowed = progress.runningTrials() + (isClosed() ? 0L : allowed(most));
    return (int) Math.min(most, Math.min(ofEpochs, allowed));
  }

  // ---- the end

  @Override
  public Optional<SearchEnd> hopeless() {
    return failures.rejection().or(this::withoutSuccess);
  }

  private Optional<SearchEnd> withoutSuccess() {
    return success().filter(best -> !best.isGiven()).isPresent()
        ? Optional.empty()
        : failures.hopeless(policy.updatesInSearch());
  }

  @Override
  public SearchEnd finished() {
    if (success().isEmpty()) {
      return failures.noSuccess();
    }
    if (coverage.isComplete()) {
      log.spaceExhausted(coverage.size(), epoch());
    }
    return new SearchEnd.Completed(success().get(), List.of(), Optional.empty());
  }

  @Override
  public SearchEnd stopped(String reason) {
    return new SearchEnd.Stopped(reason, success(), List.of());
  }

  private Optional<Trial> success() {
    return best().filter(objectives::succeeded);
  }

  // ---- the state

  @Override
  public SearchProgress progress() {
    return progress;
  }

  @Override
  public Optional<Trial> best() {
    return progress.best();
  }

  @Override
  public List<Task> openTasks() {
    return List.copyOf(policy.openTasks());
  }

  private EpochSummary summary() {
    return progress.summary(TrainingTally.NONE, best());
  }

  @Override
  public Standing standing() {
    return phase() == Phase.CONTROLLER
        ? progress.standing(
            summary(),
            spending,
            lastEpoch(),
            policy.updatesInPhase(),
            progress.stepsOfEpoch(allowed(Integer.MAX_VALUE)))
        : progress.standing(summary(), spending, lastEpoch(), 1, 1);
  }

  /** The number of the last epoch, as far as it is known. */
  private int lastEpoch() {
    if (evaluationsLeft() == Long.MAX_VALUE) {
      return Math.max(epoch(), settings.epochs());
    }
    long learned = phase() == Phase.CONTROLLER ? 0 : settings.controller().steps();
    long trials =
        (learned + policy.sampledInPhase()) * settings.controller().architecturesPerStep()
            + evaluationsLeft();
    return (int)
        Math.min(
            settings.mostEpochs(), epoch() + Math.max(0, trials - 1) / settings.trialsPerEpoch());
  }

  @Override
  public SearchSnapshot snapshot() {
    return progress.snapshot(
        SharedTraining.Snapshot.idle(epoch(), new SharedTraining.Planned(0, 0), 0),
        ClosingPhases.Snapshot.NONE,
        halving.snapshot());
  }

  @Override
  public void restore(SearchSnapshot snapshot, List<Trial> history) {
    progress.restore(snapshot, history);
    coverage.restore(objectives, history, progress.running());
    halving.restore(snapshot.rungs());
    history.forEach(confirmations::add);
    failures.restore(history, policy.updatesInSearch());
    spending.ended(history);
    spending.started(BudgetUse.trialsIn(history, coverage.repeats()) + progress.runningTrials());
    if (!coverage.awaitsGivenResults()) {
      spending.review(snapshot.effort().time(), best());
    }
    if (!progress.hasEpochsLeft() && hasAnotherEpoch()) {
      progress.beginNextEpoch(Phase.CONTROLLER);
    }
  }
}
