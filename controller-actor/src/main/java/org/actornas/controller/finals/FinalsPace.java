package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variants;

/**
 * Fits the {@link Finals} into what is left of a budget of time. Each round is planned when it
 * begins, at the speed of the round before. The winner's rounds get shorter, so the last one is
 * hardly off. Times are in seconds.
 */
record FinalsPace(StageBudget budget, FinalsPlan.Limits limits, Variants variants) {
  /**
   * Returns the plan with which finals begin.
   *
   * @param usual the plan without a budget of time
   * @param least the number of finalists that must take part
   * @param tried the variant of each candidate
   */
  FinalsPlan begin(FinalsPlan usual, int least, int candidates, Variants tried) {
    if (!budget.hasTime()) {
      return usual.withRoomFor(least).among(candidates).trying(tried);
    }
    for (int count = Math.max(least, Math.min(limits.finalists(), candidates)); ; count--) {
      FinalsPlan plan = extend(usual.unplanned(count).trying(tried));
      if (count == least || plan.goal(0) >= FinalsPlan.SHORTEST_ROUND) {
        return plan;
      }
    }
  }

  /** Adds a round. If a resumed search has dropped its budget, the planned total stays. */
  FinalsPlan extend(FinalsPlan plan) {
    int round = plan.rounds().size();
    int last = Math.max(round, plan.halvings());
    long done = plan.goal(round - 1);
    int workers = budget.workers();
    double pace =
        round == 0
            ? budget.guessedPace(variants.cost())
            : budget.paceSince(plan, steps(plan, round - 1, plan.goal(round - 2), done, workers));
    double tests =
        variants.closing() > 0
            ? variants.closing() * pace
            : 3 * budget.validation() * plan.contenders(plan.halvings());
    double left =
        budget.hasTime()
            ? budget.left(tests)
            : pace * steps(plan, last, done, plan.total(), workers);
    double share = round < plan.halvings() ? limits.halvingShare() / plan.halvings() : 0;
    // the minibatches that fit into the rounds of the winner, one after another
    double room = left / pace * (1 - share * (plan.halvings() - round));
    double further =
        (room - steps(plan, last, done, done, workers)) / steps(plan, last, 0, 1, workers);
    // even a late winner gets some minibatches in which its learning rate falls to 0
    long total =
        done + Math.max(Math.max(done / 10, FinalsPlan.SHORTEST_ROUND), Math.round(further));
    long goal;
    if (round < plan.halvings()) {
      goal =
          done + Math.max(1, Math.round(share * left / pace / steps(plan, round, 0, 1, workers)));
      total = Math.max(total, 2 * goal);
    } else {
      goal = budget.isLate(left) ? total : done + (total - done) / (round == 0 ? 8 : 2);
    }
    return plan.plus(new FinalsPlan.Stretch(goal, total), budget.spent());
  }

  /** The steps of the busiest worker in the planned rounds from one on, which counts from 0. */
  double stepsFrom(FinalsPlan plan, int first, int workers) {
    return IntStream.range(first, plan.rounds().size())
        .mapToDouble(round -> steps(plan, round, plan.goal(round - 1), plan.goal(round), workers))
        .sum();
  }

  /** The steps of the busiest worker in a round. A yardstick that has waited must catch up. */
  private double steps(FinalsPlan plan, int round, long from, long goal, int workers) {
    boolean catchesUp = round > 0 && plan.yardsticksIn(round - 1) == 0;
    List<Long> lengths = new ArrayList<>(Collections.nCopies(plan.contenders(round), goal - from));
    lengths.addAll(Collections.nCopies(plan.yardsticksIn(round), goal - (catchesUp ? 0 : from)));
    return budget.steps(lengths, lengths.size(), workers);
  }
}
