package org.actornas.controller.search;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A copy of a {@link SearchState}, for a checkpoint. Leased tasks count as open tasks, so a resumed
 * search leases them again.
 *
 * @param bufferSize number of entries in the memory buffer
 * @param statistics sums over the controller steps of the epoch
 * @param best the best cell of the last epoch that evaluated one; if a program evaluates the
 *     architectures, the best one of the search
 * @param rungs the rewards of programs at each rung, by task
 * @param effort the cost of the search so far
 */
public record SearchSnapshot(
    Point point,
    int bufferSize,
    EpochStatistics statistics,
    Phases phases,
    Optional<EvaluatedArchitecture> best,
    List<Map<Long, Double>> rungs,
    Effort effort) {

  /**
   * The position in the schedule.
   *
   * @param epoch counted from 1
   * @param nextTask number of the next task
   * @param nextArchitecture counter of the next sampled architecture
   */
  public record Point(int epoch, Phase phase, long nextTask, long nextArchitecture) {}

  /**
   * The state of each phase.
   *
   * @param training the state of shared training
   * @param policy the policy's updates and the open controller steps
   * @param derivation the final candidates
   * @param retraining the candidates that are trained from scratch
   */
  public record Phases(
      SharedTraining.Snapshot training,
      PolicyProgress.Snapshot policy,
      Derivation.Snapshot derivation,
      Retraining.Snapshot retraining) {}

  /** Whether a controller step has its result. Steps have numbers from 0. */
  public boolean isEvaluated(long step) {
    return step < phases.policy().stepsInSearch()
        && phases.policy().steps().steps().stream()
            .noneMatch(open -> open.task().step() == step && open.outcome().isEmpty());
  }

  /** Returns a copy with the given effort, which {@link SearchState} does not track. */
  public SearchSnapshot after(Effort all) {
    return new SearchSnapshot(point, bufferSize, statistics, phases, best, rungs, all);
  }
}
