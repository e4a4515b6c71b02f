package org.actornas.controller.finals;

import java.util.List;
import org.actornas.controller.task.Finalist;
import org.actornas.runs.plan.FinalStageRules;

/**
 * Says when a round of the winner must end early, because its workers have slowed down.
 *
 * @param hasGrace whether the last round may take the grace of a late training
 */
record Deadlines(StageBudget budget, FinalStageRules rules, boolean hasGrace) {
  /** A lease is planned for at most half of the time that is left, and may take this share. */
  private static final double DEADLINE = 0.75;

  /** The last lease is planned for all that time. */
  private static final double LAST_DEADLINE = 1.25;

  /** Rivals get their whole round, and a model that began again must catch up first. */
  boolean mayEndAt(StageRound round, long minibatches) {
    return budget.hasTime()
        && round.index() >= round.plan().halvings()
        && round.endsPlan()
        && minibatches > round.plan().goal(round.index() - 1);
  }

  boolean isWorthARound(long minibatches) {
    return minibatches > budget.shortestRound(budget.pace(rules.cost()));
  }

  boolean isPast(StageRound round, Finalist model, long minibatches) {
    double taken = budget.spent() - round.plan().plannedAt();
    double available = taken + budget.left(rules.closing() * budget.pace(rules.cost()));
    double allowed =
        round.isLast()
            ? LAST_DEADLINE * (hasGrace ? Math.max(available, budget.grace()) : available)
            : DEADLINE * available;
    // a round that began after the end of the time is the very last
    return available > 0 && taken * untilAllCatchUp(round, model, minibatches) > allowed;
  }

  /**
   * The factor by which a round gets longer while models that share workers reach the same step.
   */
  private double untilAllCatchUp(StageRound round, Finalist model, long minibatches) {
    long start = round.plan().goal(round.index() - 1);
    List<Finalist> models = round.behind(Long.MAX_VALUE);
    double done =
        models.stream()
            .mapToLong(one -> one.is(model) ? minibatches : Math.min(one.done(), minibatches))
            .map(position -> Math.max(0, position - start))
            .sum();
    return models.size() <= budget.workers() || done == 0
        ? 1
        : (double) models.size() * (minibatches - start) / done;
  }
}
