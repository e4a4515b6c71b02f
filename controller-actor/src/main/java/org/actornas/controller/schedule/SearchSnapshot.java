package org.actornas.controller.schedule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.actornas.controller.finals.Derivation;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.finals.Retraining;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochStatistics;

/**
 * A copy of a {@link SearchSchedule}, for a checkpoint. Leased tasks count as open tasks, so a
 * resumed search leases them again.
 *
 * @param bufferSize the number of entries in the memory buffer
 * @param statistics the totals for the controller steps of the epoch
 * @param best the best cell of the most recent epoch with evaluations. If a program evaluates the
 *     architectures, this is the best architecture of the whole search
 * @param rungs the rewards reported at each rung of successive halving, keyed by task ID
 * @param effort the cost of the search so far
 */
public record SearchSnapshot(
    Point point,
    int bufferSize,
    EpochStatistics statistics,
    Phases phases,
    Optional<Trial> best,
    List<Map<Long, Double>> rungs,
    Effort effort) {

  /**
   * The position in the schedule.
   *
   * @param epoch the number of the epoch, from 1
   * @param nextTask the number of the next task
   * @param nextArchitecture the counter of the next sampled architecture
   */
  public record Point(int epoch, Phase phase, long nextTask, long nextArchitecture) {}

  /**
   * The state of each phase.
   *
   * @param training the state of shared training
   * @param policy the policy's updates and the open controller steps
   * @param derivation the final candidates
   * @param retraining the candidates that are trained from scratch
   * @param finals empty unless they have begun
   */
  public record Phases(
      SharedTraining.Snapshot training,
      PolicyProgress.Snapshot policy,
      Derivation.Snapshot derivation,
      Retraining.Snapshot retraining,
      Optional<FinalStage.Snapshot> finals) {
    /** The phases of a search that has only scored these candidates since its epochs. */
    public static Phases withCandidates(
        SharedTraining.Snapshot training, PolicyProgress.Snapshot policy, List<Trial> scored) {
      return new Phases(
          training,
          policy,
          new Derivation.Snapshot(Optional.empty(), 0, scored),
          new Retraining.Snapshot(List.of(), 0),
          Optional.empty());
    }
  }

  /** Returns the snapshot of a search by program with each architecture replaced. */
  public SearchSnapshot translated(UnaryOperator<Architecture> translation) {
    PolicyProgress.Snapshot old = phases.policy();
    ControllerSteps.Snapshot steps =
        new ControllerSteps.Snapshot(
            old.steps().steps().stream().map(step -> step.translated(translation)).toList(),
            old.steps().rewarded());
    PolicyProgress.Snapshot policy =
        new PolicyProgress.Snapshot(
            old.baseline(),
            old.version(),
            old.updatesInPhase(),
            old.stepsInSearch(),
            old.updatesInSearch(),
            steps);
    return new SearchSnapshot(
        point,
        bufferSize,
        statistics,
        Phases.withCandidates(phases.training(), policy, List.of()),
        Optional.empty(), // the history gives the best trial
        rungs,
        effort);
  }

  /** Whether the strategy has yet to learn from a controller step that was sampled. */
  public boolean awaitsUpdate(long step) {
    return phases.policy().steps().steps().stream().anyMatch(open -> open.task().step() == step);
  }

  long trials(SearchSettings settings) {
    return phases.policy().stepsInSearch() * settings.controller().architecturesPerStep();
  }

  /**
   * Whether these settings let a search with shared weights go on after its last epoch. If time or
   * a target has ended the epochs, the finals are finished first.
   */
  public boolean allowsAnotherEpoch(SearchSettings settings, Subject subject) {
    Budget budget = settings.budget();
    Objectives objectives = subject.objectives();
    long longest = subject.finalsRules().stage().longest();
    if (budget.has(Budget.Part.TIME)
        && phases.finals().stream().anyMatch(done -> done.plan().total() >= longest)) {
      return false; // the text has ended the training, so the time that is left is of no use
    }
    boolean waits =
        (budget.has(Budget.Part.TIME)
                || budget.has(Budget.Part.TARGET)
                || phases.finals().filter(timed -> timed.plan().plannedAt() > 0).isPresent())
            && point.phase() != Phase.DONE;
    return point.epoch() < settings.mostEpochs()
        && !waits
        && settings.reachedAtEnd(trials(settings), effort.time(), best, objectives).isEmpty();
  }

  /**
   * The part of the budget that a search by program has spent without one successful trial. Empty
   * if a resume would start or repeat a trial.
   *
   * @param history the lines that were recorded up to this snapshot, or later
   */
  public Optional<Budget.Part> spentOnFailures(
      Budget budget, List<Trial> history, int repeats, Objectives objectives) {
    List<Trial> saved = history.stream().filter(trial -> isEvaluated(trial.step())).toList();
    return saved.stream().anyMatch(objectives::succeeded)
            || phases.policy().steps().steps().stream().anyMatch(step -> step.outcome().isEmpty())
        ? Optional.empty()
        : budget.reached(
            BudgetUse.trialsIn(saved, repeats), effort.time(), Optional.empty(), objectives);
  }

  /** Whether finals have begun and not ended. */
  public boolean isInFinals() {
    return phases.finals().filter(finals -> !finals.open().isEmpty()).isPresent();
  }

  /** The models of the finals that have a state. */
  public List<Finalist> trainedModels() {
    return phases.finals().stream()
        .flatMap(finals -> finals.all().stream())
        .filter(model -> model.done() > 0)
        .toList();
  }

  /** Whether a controller step has been evaluated. Steps are numbered from 0. */
  public boolean isEvaluated(long step) {
    return step < phases.policy().stepsInSearch()
        && phases.policy().steps().steps().stream()
            .noneMatch(open -> open.task().step() == step && open.outcome().isEmpty());
  }

  /**
   * Returns a copy with the given {@link Effort}. The caller supplies it, because {@link
   * SearchSchedule} does not track the cost of the search.
   */
  public SearchSnapshot after(Effort all) {
    return new SearchSnapshot(point, bufferSize, statistics, phases, best, rungs, all);
  }
}
