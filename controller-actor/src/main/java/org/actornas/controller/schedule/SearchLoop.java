package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.strategies.proposal.Guidance;

/**
 * The stage in which the strategy searches: it proposes architectures in controller steps, and
 * learns from their rewards. A subclass says when a step is due, and when the epochs end.
 *
 * <pre>
 *   steps ------> MEMORY ------> EPOCH_END ---> the steps of the next epoch, or the next stage
 * </pre>
 */
public abstract sealed class SearchLoop implements Stage permits SupernetLoop, ProgramTrials {

  final SearchSettings settings;
  final SearchProgress progress;
  final PolicyProgress policy;
  final Spending spending;

  /**
   * @param percent the part of a budget of time that the epochs get
   */
  SearchLoop(SearchProgress progress, int percent) {
    this.settings = progress.settings();
    this.progress = progress;
    this.policy = progress.policy();
    this.spending = new Spending(settings, progress.objectives(), percent);
  }

  @Override
  public Phase firstPhase() {
    return Phase.CONTROLLER;
  }

  @Override
  public final Next next(BooleanSupplier lacksTasks) {
    if (progress.awaitsFirstMemory() || phase() == Phase.MEMORY) {
      return progress.sampleForMemory();
    }
    return phase() == Phase.EPOCH_END
        ? new Next.EndEpoch(progress.summary(progress.best()))
        : nextInEpoch(lacksTasks);
  }

  @Override
  public Optional<Effects> apply(SearchEvent event, int epoch, long firstTask) {
    return switch (event) {
      case SearchEvent.StepSampled sampled when stepIsDue() -> {
        started(sampled.architectures());
        yield Optional.of(progress.planSteps(sampled));
      }
      case SearchEvent.RewardAccepted accepted -> Optional.of(acceptReward(accepted));
      case SearchEvent.PolicyUpdated updated -> {
        Effects effects = progress.finishUpdate(updated);
        endStepsIfDone();
        yield Optional.of(effects);
      }
      case SearchEvent.MemoryStored stored -> Optional.of(progress.finishMemory(stored));
      case SearchEvent.EpochEnded _ when phase() == Phase.EPOCH_END -> {
        endEpoch();
        yield Optional.of(Effects.NONE);
      }
      default -> Optional.empty();
    };
  }

  // ---- controller steps

  /** Returns the next action before the end of the epoch's steps. */
  abstract Next nextInEpoch(BooleanSupplier lacksTasks);

  abstract boolean stepIsDue();

  /** Returns what the strategy must know to answer a request for a sample. */
  public abstract Guidance guidance(Next.Sample sample);

  /** Whether a step or a training is still due, now that the strategy has sampled it. */
  public boolean admits(Next.Sample sample) {
    return stepIsDue();
  }

  /** Notes the trials that begin. */
  void started(List<Architecture> architectures) {
    spending.started(architectures.size());
  }

  abstract Effects acceptReward(SearchEvent.RewardAccepted event);

  /** Returns the outcome of a task that needs no worker, because its results are known. */
  public Optional<Outcome> knownOutcome(Task task) {
    return Optional.empty();
  }

  /** Returns the failure in an outcome for which the worker may be to blame. */
  public Optional<Report> suspectFailure(Outcome outcome) {
    return Optional.empty();
  }

  /** Whether a trial that has reached a rung of early stopping may continue. */
  public boolean goesOn(long task, String worker, int rung, double reward) {
    return true;
  }

  // ---- the end of an epoch, and of the stage

  /** Ends the steps of the epoch if the policy has made all its updates. */
  final void endStepsIfDone() {
    if (awaitsOnlySteps() && (progress.hasLearnedAllSteps() || isExhausted())) {
      progress.endSteps();
    }
  }

  /** Whether the epoch has no other work than its controller steps. */
  boolean awaitsOnlySteps() {
    return phase() == Phase.CONTROLLER;
  }

  void endEpoch() {
    if (hasAnotherEpoch()) {
      progress.beginNextEpoch(firstPhase());
    } else { // keep the last epoch's metrics for the status
      progress.enter(Phase.DONE);
    }
  }

  abstract boolean hasAnotherEpoch();

  @Override
  public final boolean isDone() {
    return !progress.hasEpochsLeft();
  }

  /** Gives up a search that cannot succeed; empty while there is hope. */
  public Optional<SearchEnd> hopeless() {
    return Optional.empty();
  }

  // ---- the budget

  /**
   * Checks the budget. Returns the part that has been reached.
   *
   * @param spent the cost of the whole search
   */
  public abstract Optional<Budget.Part> reviewBudget(Effort spent, int workers);

  /** How many of some further architectures may be evaluated. */
  abstract int allowed(int wanted);

  /** Whether no further trial may start. */
  abstract boolean isClosed();

  final boolean isExhausted() {
    return isClosed() && policy.steps().size() == 0;
  }

  // ---- the state

  final Phase phase() {
    return progress.phase();
  }

  final int epoch() {
    return progress.epoch();
  }

  /** The number of the last epoch, as far as it is known. */
  abstract int lastEpoch();

  @Override
  public List<? extends Task> openTasks() {
    return policy.steps().openTasks();
  }

  @Override
  public Count count() {
    return phase() == Phase.CONTROLLER
        ? new Count(policy.updatesInPhase(), progress.stepsOfEpoch(allowed(Integer.MAX_VALUE)))
        : Count.COMPLETE;
  }

  /** Follows a restored {@link SearchProgress}. Begins the next epoch if the settings allow one. */
  abstract void restore(SearchSnapshot snapshot, List<Trial> history);
}
