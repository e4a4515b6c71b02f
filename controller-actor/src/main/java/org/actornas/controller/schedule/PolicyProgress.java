package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StaleStep;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.strategies.proposal.Baseline;

/**
 * The progress of the policy: its version, the baseline, the updates so far and the steps that wait
 * for their rewards.
 */
public final class PolicyProgress {
  private final SearchSettings settings;
  private final ControllerSteps steps;
  private Baseline baseline;
  private int stepsPerUpdate = 1;
  private long version;
  private int updatesInPhase;
  private long stepsInSearch;
  private long updatesInSearch;

  PolicyProgress(SearchSettings settings, ControllerSteps.Rewards rewards) {
    this.settings = settings;
    this.steps = new ControllerSteps(rewards, settings.asynchrony());
    this.baseline = Baseline.empty(settings.controller().baselineDecay());
  }

  /** Sets the number of controller steps that one update learns from. At first it is 1. */
  public void learnFrom(int stepsPerUpdate) {
    this.stepsPerUpdate = stepsPerUpdate;
  }

  /** The number of steps to sample at once. The overlapped schedule spreads them over the epoch. */
  int stepsToSample() {
    return settings.asynchrony().isOverlapped()
        ? 1
        : Math.min(stepsPerUpdate, settings.controller().steps() - updatesInPhase - steps.size());
  }

  /** Adds a step whose cells have been sampled. */
  Task.Evaluation drawn(long taskId, SearchEvent.StepSampled event) {
    Task.Evaluation task =
        new Task.Evaluation(taskId, event.architectures(), event.policyVersion(), stepsInSearch++);
    steps.sampled(task, event);
    return task;
  }

  /** The steps that have been sampled and belong to no earlier phase. */
  int sampledInPhase() {
    return updatesInPhase + steps.size();
  }

  /** The steps that have been sampled, and that the policy has yet to learn from. */
  ControllerSteps steps() {
    return steps;
  }

  /** Returns the next update if its rewards have arrived. */
  Optional<ControllerSteps.Ready> ready() {
    return ready(stepsPerUpdate);
  }

  /** Returns the next update from at most this many steps, if their rewards have arrived. */
  Optional<ControllerSteps.Ready> ready(int most) {
    return steps.ready(most, baseline, version);
  }

  /** Counts an update that the policy has applied or dropped. */
  void updated(ControllerSteps.Ready ready, boolean applied) {
    baseline = ready.baseline();
    steps.updated(ready.results().steps());
    updatesInPhase += ready.results().steps();
    updatesInSearch++;
    if (applied) {
      version++;
    }
  }

  /** Drops steps from the front of the queue that are too stale to learn from. */
  List<StaleStep> dropStale() {
    return steps.dropStale(version);
  }

  void enterPhase() {
    updatesInPhase = 0;
    steps.enterPhase();
  }

  /**
   * A snapshot of the progress.
   *
   * @param version the number of updates that the policy has applied
   * @param updatesInPhase the number of steps in the updates of this phase
   * @param stepsInSearch the number of controller steps sampled in the whole search
   * @param updatesInSearch the number of updates applied or dropped in the whole search
   */
  public record Snapshot(
      Baseline baseline,
      long version,
      int updatesInPhase,
      long stepsInSearch,
      long updatesInSearch,
      ControllerSteps.Snapshot steps) {}

  Snapshot snapshot() {
    return new Snapshot(
        baseline, version, updatesInPhase, stepsInSearch, updatesInSearch, steps.snapshot());
  }

  void restore(Snapshot snapshot, List<Trial> history) {
    baseline = snapshot.baseline();
    version = snapshot.version();
    updatesInPhase = snapshot.updatesInPhase();
    stepsInSearch = snapshot.stepsInSearch();
    updatesInSearch = snapshot.updatesInSearch();
    steps.restore(
        snapshot.steps(), history, updatesInPhase * settings.controller().architecturesPerStep());
  }

  public Baseline baseline() {
    return baseline;
  }

  /** The number of applied updates. */
  public long version() {
    return version;
  }

  /** The number of steps in the updates of this phase, including dropped updates. */
  int updatesInPhase() {
    return updatesInPhase;
  }

  /** The number of updates in the whole search, including dropped ones. */
  long updatesInSearch() {
    return updatesInSearch;
  }
}
