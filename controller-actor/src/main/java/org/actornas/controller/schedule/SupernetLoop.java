package org.actornas.controller.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.actornas.controller.finals.FeasibleTrials;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * What the three ways to search a supernet share. The epochs get a part of the budget, and end with
 * final candidates for the later stages.
 */
abstract sealed class SupernetLoop extends SearchLoop
    permits SharedWeightsSearch, FixedWeightsSearch, ShortTrainings {

  final Subject subject;
  final FinalStage.Terms terms;
  final FeasibleTrials feasible;
  private final ScheduleLog log;

  SupernetLoop(SearchProgress progress, Subject subject, FinalStage.Terms terms, ScheduleLog log) {
    super(progress, terms.percentForEpochs());
    this.subject = subject;
    this.terms = terms;
    this.log = log;
    this.feasible =
        new FeasibleTrials(
            subject.objectives(),
            subject.finalsRules().limits().front().bounds(),
            settings.trainsTrials());
  }

  // ---- controller steps

  /**
   * Decides whether the policy samples or updates next. In the alternating schedule, the order of
   * these actions must not depend on the speed of the workers. So a step is sampled as soon as
   * {@link Asynchrony#maxLag} allows it. In the overlapped schedule, the policy first learns from
   * all rewards that have arrived.
   */
  final Next nextControllerStep() {
    Optional<Next> update = progress.dueUpdate();
    if (update.isPresent() && (settings.asynchrony().isOverlapped() || !stepIsDue())) {
      return update.get();
    }
    int cells = policy.stepsToSample() * settings.controller().architecturesPerStep();
    return stepIsDue() ? progress.sample(Next.Purpose.STEP, allowed(cells)) : new Next.Wait();
  }

  /** The overlapped schedule samples only for an idle worker, so that it has the latest policy. */
  @Override
  Next nextInEpoch(BooleanSupplier lacksTasks) {
    return !settings.asynchrony().isOverlapped() || lacksTasks.getAsBoolean()
        ? nextControllerStep()
        : progress.dueUpdate().orElseGet(Next.Wait::new);
  }

  @Override
  final boolean stepIsDue() {
    return !isClosed()
        && policy.sampledInPhase() < stepsDue()
        && policy.steps().size() <= settings.asynchrony().maxLag();
  }

  /** The number of this epoch's steps that may have been sampled by now. */
  long stepsDue() {
    return phase() == Phase.CONTROLLER ? settings.controller().steps() : 0;
  }

  @Override
  Effects acceptReward(SearchEvent.RewardAccepted event) {
    Effects effects = progress.acceptReward(event, UnaryOperator.identity());
    ended(effects.history());
    return effects;
  }

  /** Notes the trials that have ended. */
  void ended(List<Trial> trials) {
    feasible.add(trials);
    spending.ended(trials);
  }

  // ---- the budget

  @Override
  public final Optional<Budget.Part> reviewBudget(Effort spent, int workers) {
    spending.review(spent.time(), charged(spent), progress.best());
    endStepsIfDone();
    return spending.reached().filter(part -> part != Budget.Part.TIME); // the finals have the rest
  }

  /** The time that counts against the epochs' part of the budget. */
  Duration charged(Effort spent) {
    return spent.time();
  }

  /** The number of trials that have cost time. The finals guess their speed from it. */
  long timedTrials() {
    return spending.trials();
  }

  /** Whether the trials end although the budget has evaluations left. */
  boolean endsEarly() {
    return false;
  }

  @Override
  final int allowed(int wanted) {
    return endsEarly() ? 0 : (int) Math.min(wanted, spending.evaluationsLeft());
  }

  @Override
  final boolean isClosed() {
    return allowed(1) <= 0;
  }

  @Override
  boolean hasAnotherEpoch() {
    return epoch() < settings.mostEpochs() && !isSpentAfter(0);
  }

  /** Whether the budget allows no further epoch, once this one has had some more steps. */
  final boolean isSpentAfter(long steps) {
    return spending.reached().isPresent()
        || endsEarly()
        || spending.evaluationsLeft() <= steps * settings.controller().architecturesPerStep()
        || (epoch() >= settings.epochs() && !settings.budget().replacesEpochs());
  }

  @Override
  final void endEpoch() {
    super.endEpoch();
    if (isDone()
        && epoch() < settings.epochs()
        && spending.reached().equals(Optional.of(Budget.Part.TIME))) {
      log.epochsShortened(epoch(), settings.epochs(), terms.percentForEpochs());
    }
  }

  @Override
  final int lastEpoch() {
    return !isDone() && hasAnotherEpoch() ? Math.max(epoch(), settings.epochs()) : epoch();
  }

  // ---- the final candidates

  /** Asks the strategy for the final candidates. */
  Next sampleCandidates() {
    return progress.sample(Next.Purpose.CANDIDATES, settings.candidates().count());
  }

  /** The candidates that the finals or the user ask for, up to a limit. */
  final List<Architecture> givenCandidates(int most) {
    return Stream.concat(
            terms.required().stream(),
            StartingPoint.architecturesOf(subject.named(), most).stream())
        .distinct()
        .limit(most)
        .toList();
  }

  @Override
  void restore(SearchSnapshot snapshot, List<Trial> history) {
    spending.started(snapshot.trials(settings));
    ended(history.stream().filter(line -> line.stage() == Phase.CONTROLLER).toList());
    spending.review(snapshot.effort().time(), progress.best());
    if (isDone() && snapshot.allowsAnotherEpoch(settings, subject) && !isExhausted()) {
      progress.beginNextEpoch(firstPhase());
    }
  }
}
