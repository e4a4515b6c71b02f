package org.actornas.controller.schedule;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.actornas.runs.results.Effort;

/**
 * Measures how much longer the first minibatches of a new search took than the next ones. A process
 * that has just started could otherwise use up the epochs' share of a short budget.
 */
final class ColdStart {
  private final Duration longest;
  private boolean isNew;
  private Effort first = Effort.NONE;
  private long minibatches;
  private Duration delay = Duration.ZERO;

  /**
   * @param longest the most delay that counts
   */
  ColdStart(Duration longest) {
    this.longest = longest;
  }

  /**
   * Returns the time of the search without that delay.
   *
   * @param isWarmingUp whether the first epoch trains the shared weights. The delay may still grow
   */
  Duration without(Effort spent, boolean isWarmingUp) {
    isNew |= spent.minibatches() == 0;
    if (isNew && first.minibatches() == 0) {
      first = spent;
    } else if (isNew && spent.minibatches() > minibatches) {
      Duration usual =
          spent
              .time()
              .minus(first.time())
              .multipliedBy(first.minibatches())
              .dividedBy(spent.minibatches() - first.minibatches());
      delay = Collections.min(List.of(longest, atLeastZero(first.time().minus(usual))));
    }
    minibatches = spent.minibatches();
    isNew &= isWarmingUp;
    return atLeastZero(spent.time().minus(isNew ? longest : delay));
  }

  private static Duration atLeastZero(Duration time) {
    return time.isNegative() ? Duration.ZERO : time;
  }
}
