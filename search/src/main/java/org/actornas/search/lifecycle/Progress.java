package org.actornas.search.lifecycle;

import java.time.Duration;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.plan.BudgetUse;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a search.
 *
 * @param standing the status that the controller reports
 * @param elapsed the time since the search started
 * @param remaining the estimated time until the search ends; null while there is no estimate
 * @param workers the number of workers that have joined
 * @param busyWorkers the number of workers that have a lease
 * @param tokensPerSecond the speed of training and evaluation together
 */
public record Progress(
    Standing standing,
    Duration elapsed,
    @Nullable Duration remaining,
    int workers,
    int busyWorkers,
    double tokensPerSecond) {
  /** The progress with the controller's estimate of the time left. */
  public static Progress of(
      Standing standing, Duration elapsed, int workers, int busyWorkers, double tokensPerSecond) {
    double left = standing.remainingSeconds();
    return new Progress(
        standing,
        elapsed,
        Double.isNaN(left) ? null : Duration.ofMillis(Math.round(1000 * left)),
        workers,
        busyWorkers,
        tokensPerSecond);
  }

  public ShownPhase phase() {
    return ShownPhase.of(Phase.labelled(standing.phase()));
  }

  /** The completed fraction of the budget, or else of the phase, from 0 to 1. */
  public double fraction() {
    return BudgetUse.fraction(standing);
  }
}
