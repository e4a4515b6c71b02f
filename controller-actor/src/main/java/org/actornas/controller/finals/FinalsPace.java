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
    StageBudget budget,
    FinalsPlan.Limits limits,
    Variants variants,
    boolean hasOwnYardstick,
    boolean hasDesigns) {
  /**
   * Unlike kinds of layers begin at unlike speeds, so their first round gets this share of all
   * rounds.
   */
  private static final double FIRST_SHARE = 0.5;

  /** A round of designs takes at most this share of the time, so a yardstick can catch up. */
  private static final double MOST_FOR_ROUND = 0.2;

  // The first round has so many minibatches, or else one of so many parts of the winner's. With
  // a budget of time, these are parts of what it would get without any rival.
  private static final int FIRST_ROUND = 250;
  private static final int PART = 10;
  private static final int PART_WITH_TIME = 31;

  /**
   * Returns the plan with which finals begin.
   *
   * @param usual the plan without a budget of time
   * @param least the number of finalists that must take part
   * @param tried the variant of each candidate
   */
  FinalsPlan begin(FinalsPlan usual, int least, int candidates, Variants tried) {
    if (!budget.hasTime() && !(hasDesigns && limits.rounds().isEmpty())) {
      return usual.withRoomFor(least).among(candidates).trying(tried);
    }
    for (int count = Math.max(least, Math.min(limits.finalists(), candidates)); ; count--) {
      FinalsPlan plan =
          budget.hasTime()
              ? extend(usual.unplanned(count).trying(tried), Double.NaN, 1)
              : fixed(usual, count);
      double parts = budget.hasTime() ? PART_WITH_TIME * winnersShare(plan, 0) : PART;
      long wanted = hasDesigns ? Math.min(FIRST_ROUND, (long) (plan.total() / parts)) : 0;
      if (count == least || plan.goal(0) >= Math.max(wanted, FinalsPlan.SHORTEST_ROUND)) {
        return plan;
      }
    }
  }

  /** Plans all rounds of designs without a budget of time. They end halfway through a training. */
  private FinalsPlan fixed(FinalsPlan usual, int count) {
    FinalsPlan plan = usual.unplanned(count);
    long total = Math.max(usual.total(), plan.halvings() + 1);
    for (int round = 0; round < plan.halvings(); round++) {
      double length = share(plan, round) * total / (1 - limits.halvingShare()) / plan.field(round);
      long steps = Math.max(1, Math.min(Math.round(length), total / 2 / plan.halvings()));
      plan = plan.plus(new FinalsPlan.Stretch(plan.goal(round - 1) + steps, total), 0);
    }
    return plan.plus(new FinalsPlan.Stretch(total, total), 0);
  }

  /** Whether any architecture within the constraints may win, as it may not along a front. */
  boolean hasOneWinner(FinalsPlan plan) {
    return plan.brackets().size() == 1 && limits.front().bounds().isEmpty();
  }

  /** The share of the budget for a round that drops models. */
  private double share(FinalsPlan plan, int round) {
    double most = hasDesigns && budget.hasTime() ? MOST_FOR_ROUND : 1;
    if (hasDesigns && plan.halvings() > 1) {
      double first = Math.min(most, FIRST_SHARE * limits.halvingShare());
      return round == 0
          ? first
          : Math.min(most, (limits.halvingShare() - first) / (plan.halvings() - 1));
    }
    return Math.min(most, limits.halvingShare() / plan.halvings());
  }

  /** The share that the rounds from one on leave to the winner. */
  private double winnersShare(FinalsPlan plan, int first) {
    return 1 - IntStream.range(first, plan.halvings()).mapToDouble(one -> share(plan, one)).sum();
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
            ? budget.guessedPace(variants.cost())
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
    double share = round < plan.halvings() ? share(plan, round) : 0;
    // the minibatches that fit into the rounds of the winner, one after another
    double room = left / pace * winnersShare(plan, round);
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
      long part = (total - done) / (round == 0 || isUnsure ? 8 : 2);
      goal = budget.isLate(left) ? total : done + Math.max(1, part);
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
