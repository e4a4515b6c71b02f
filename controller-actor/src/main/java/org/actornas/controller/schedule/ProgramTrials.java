package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.Coverage;
import org.actornas.strategies.proposal.Distinct;
import org.actornas.strategies.proposal.Guidance;

/**
 * The loop of the tuner, in which a program evaluates each architecture by itself. A trial can take
 * hours, so the strategy proposes an architecture only when a worker waits for one. It learns from
 * results in the order of their arrival.
 *
 * <p>An epoch only groups trials for the record and the memory buffer. No trial waits for its end.
 */
public final class ProgramTrials extends SearchLoop {

  private final Objectives objectives;
  private final ScheduleLog log;

  private final Coverage coverage;
  private final Confirmations confirmations;
  private final TrialFailures failures;

  private boolean areConfirmationsLogged;

  ProgramTrials(
      SearchProgress progress, Subject subject, Optional<Distinct> distinct, ScheduleLog log) {
    super(progress, 100);
    this.objectives = subject.objectives();
    this.log = log;
    this.coverage = new Coverage(distinct, subject.named());
    this.confirmations = new Confirmations(settings.budget().confirmations(), objectives);
    this.failures = new TrialFailures(settings);
  }

  @Override
  Next nextInEpoch(BooleanSupplier lacksTasks) {
    return progress
        .dueUpdate()
        .or(() -> nextTrial().filter(any -> lacksTasks.getAsBoolean()))
        .orElseGet(Next.Wait::new);
  }

  // ---- starting a trial

  /** Returns the trial that may start now: a new architecture, or a confirmation. */
  private Optional<Next> nextTrial() {
    if (!stepIsDue()) {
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

  @Override
  boolean stepIsDue() {
    long steps = (settings.mostEpochs() - epoch() + 1L) * settings.controller().steps();
    return phase() == Phase.CONTROLLER && !isClosed() && policy.sampledInPhase() < steps;
  }

  @Override
  public Guidance guidance(Next.Sample sample) {
    List<Architecture> running = progress.running();
    if (sample.purpose() != Next.Purpose.STEP || sample.confirmed().isPresent()) {
      return new Guidance(
          sample.confirmed().stream().toList(), running, Optional.empty(), List.of());
    }
    return coverage.guidance(sample.count(), running);
  }

  @Override
  public boolean admits(Next.Sample step) {
    return !isClosed() && step.confirmed().isPresent() == isConfirming();
  }

  @Override
  void started(List<Architecture> architectures) {
    if (!areConfirmationsLogged && isConfirming()) {
      areConfirmationsLogged = true;
      log.confirmationsStarted(settings.budget().confirmations());
    }
    coverage.tried(architectures);
    super.started(architectures);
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
    boolean goesOn = progress.halving().goesOn(rung, task, reward);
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

  @Override
  Effects acceptReward(SearchEvent.RewardAccepted event) {
    Effects effects =
        progress.acceptReward(
            event,
            line -> confirmations.isRival(line.architecture()) ? line.asConfirmation() : line);
    List<Trial> trials = effects.history();
    trials.forEach(confirmations::add);
    spending.ended(trials);
    failures.count(trials);
    Optional<Trial> newBest =
        progress
            .best()
            .filter(best -> !best.confirms() && objectives.accepts(best.result()))
            .filter(best -> trials.stream().anyMatch(line -> line.step() == best.step()));
    return new Effects(effects.tasks(), trials, effects.stale(), newBest);
  }

  @Override
  boolean hasAnotherEpoch() {
    return epoch() < settings.mostEpochs() && !isExhausted();
  }

  // ---- confirmations

  private boolean isConfirming() {
    return confirmations.haveTurn(spending, runningOnce(), triesNoMore());
  }

  /** The architecture of each running step. */
  private List<Architecture> runningOnce() {
    return policy.steps().openTasks().stream().map(task -> task.architectures().get(0)).toList();
  }

  // ---- the budget

  @Override
  public Optional<Budget.Part> reviewBudget(Effort spent, int workers) {
    confirmations.shareAmong(workers);
    if (!coverage.awaitsGivenResults()) { // they cost nothing, so no budget cuts them off
      spending.review(spent.time(), progress.best());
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

  @Override
  int allowed(int wanted) {
    return (int) Math.min(wanted, evaluationsLeft());
  }

  /**
   * Whether no new architecture may be tried, because the search space or the budget is used up.
   */
  private boolean triesNoMore() {
    return coverage.isComplete() || allowed(1) <= 0;
  }

  /** Whether no further trial may start, not even a confirmation. */
  @Override
  boolean isClosed() {
    return isConfirming()
        ? confirmations.areAllStarted(spending, runningOnce(), triesNoMore())
        : triesNoMore();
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

  SearchEnd finished() {
    if (success().isEmpty()) {
      return failures.noSuccess();
    }
    if (coverage.isComplete()) {
      log.spaceExhausted(coverage.size(), epoch());
    }
    return new SearchEnd.Completed(success().get(), List.of(), Optional.empty());
  }

  private Optional<Trial> success() {
    return progress.best().filter(objectives::succeeded);
  }

  // ---- the state

  @Override
  int lastEpoch() {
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
  void restore(SearchSnapshot snapshot, List<Trial> history) {
    coverage.restore(objectives, history, progress.running());

    history.forEach(confirmations::add);
    failures.restore(history, policy.updatesInSearch());
    spending.ended(history);
    spending.started(BudgetUse.trialsIn(history, progress.repeats()) + progress.runningTrials());
    if (!coverage.awaitsGivenResults()) {
      spending.review(snapshot.effort().time(), progress.best());
    }
    if (isDone() && hasAnotherEpoch()) {
      progress.beginNextEpoch(Phase.CONTROLLER);
    }
  }
}
