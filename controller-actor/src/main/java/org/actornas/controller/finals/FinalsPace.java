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
record FinalsPace(
    StageBudget budget, FinalsPlan.Limits limits, Variants variants, boolean hasOwnYardstick) {
  /**
   * Returns the plan with which finals begin.
   *
   * @param usual the plan without a budget of time
   * @param least the number of finalists that must take part
   * @param tried the variant of each candidate
   * @param shortest the fewest minibatches that a budget of time should give each in the first
   *     round
   */
  FinalsPlan begin(FinalsPlan usual, int least, int candidates, Variants tried, int shortest) {
    if (!budget.hasTime()) {
      return usual.withRoomFor(least).among(candidates).trying(tried);
    }
    for (int count = Math.max(least, Math.min(limits.finalists(), candidates)); ; count--) {
      FinalsPlan plan = extend(usual.unplanned(count).trying(tried), Double.NaN, 1);
      if (count == least || plan.goal(0) >= shortest) {
        return plan;
      }
    }
  }

  /** Whether any architecture within the constraints may win, as it may not along a front. */
  boolean hasOneWinner(FinalsPlan plan) {
    return plan.brackets().size() == 1 && limits.front().bounds().isEmpty();
  }

  /**
   * Adds a round. If a resumed search has dropped its budget, the planned total stays.
   *
   * @param yardstickPace the time of its step; NaN if it is unknown, or if the last round has
   *     included it
   * @param slowing how much slower its candidates are than those of the last round
   */
  FinalsPlan extend(FinalsPlan plan, double yardstickPace, double slowing) {
    int round = plan.rounds().size();
    int last = Math.max(round, plan.halvings());
    long done = plan.goal(round - 1);
    int workers = budget.workers();
    double pace =
        round == 0
            ? firstPace(plan)
            : slowing
                * budget.paceSince(
                    plan, steps(plan, round - 1, plan.goal(round - 2), done, workers));
    long slowness = budget.hasTime() && yardstickPace > pace ? Math.round(yardstickPace / pace) : 1;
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
    double room = left / pace * (1 - share * (last - round));
    double further =
        (room - steps(plan, last, done, done, workers, slowness))
            / steps(plan, last, 0, 1, workers, slowness);
    // even a late winner gets some minibatches in which its learning rate falls to 0
    long cooling =
        budget.hasTime()
            ? Math.min(
                done / 10,
                Math.round(budget.grace() / pace / steps(plan, last, 0, 1, workers, slowness)))
            : done / 10;
    long total =
        done + Math.max(Math.max(cooling, budget.shortestRound(pace)), Math.round(further));
    long goal;
    if (round < plan.halvings()) {
      goal =
          done + Math.max(1, Math.round(share * left / pace / steps(plan, round, 0, 1, workers)));
      if (slowness > 1) { // the yardstick must be able to catch up
        goal = Math.max(done + 1, Math.min(goal, total >> (plan.halvings() - round)));
      }
      total = Math.max(total, 2 * goal);
    } else {
      // a fast yardstick that has just caught up makes all steps look short
      boolean isUnsure = hasOwnYardstick && plan.halvings() > 0 && round == plan.halvings() + 1;
      // further leases of so few steps would mostly validate and save
      boolean isShort = budget.hasTrainedWeights() && total - done <= FinalsPlan.SHORTEST_ROUND;
      long part = (total - done) / ((round == 0 && !isShort) || isUnsure ? 8 : 2);
      goal = budget.isLate(left) || (isShort && round > 0) ? total : done + Math.max(1, part);
    }
    return plan.plus(new FinalsPlan.Stretch(goal, total), budget.spent());
  }

  /** Trials on trained weights say nothing of a step, so the given length is the better guess. */
  private double firstPace(FinalsPlan plan) {
    double guess = budget.guessedPace(variants.cost());
    if (!budget.hasTrainedWeights() || limits.minibatches().isEmpty() || budget.left(0) <= 0) {
      return guess;
    }
    long expected = limits.minibatches().getAsInt();
    return budget.left(0) / steps(plan, plan.halvings(), 0, expected, budget.workers());
  }

  /** The steps of the busiest worker in the planned rounds from one on, which counts from 0. */
  double stepsFrom(FinalsPlan plan, int first, int workers) {
    return IntStream.range(first, plan.rounds().size())
        .mapToDouble(round -> steps(plan, round, plan.goal(round - 1), plan.goal(round), workers))
        .sum();
  }

  /** The steps of the busiest worker in a round. A yardstick that has waited must catch up. */
  private double steps(FinalsPlan plan, int round, long from, long goal, int workers) {
    return steps(plan, round, from, goal, workers, 1);
  }

  private double steps(
      FinalsPlan plan, int round, long from, long goal, int workers, long slowness) {
    boolean catchesUp = round > 0 && plan.yardsticksIn(round - 1) == 0;
    List<Long> lengths = new ArrayList<>(Collections.nCopies(plan.contenders(round), goal - from));
    lengths.addAll(
        Collections.nCopies(plan.yardsticksIn(round), slowness * (goal - (catchesUp ? 0 : from))));
    return budget.steps(lengths, lengths.size(), workers);
  }
}
