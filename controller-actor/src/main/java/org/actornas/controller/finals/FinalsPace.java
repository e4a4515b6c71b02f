package org.actornas.controller.finals;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.IntUnaryOperator;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.DataParallel;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Selection;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.Effort;

/**
 * Fits the finals into what is left of a budget of time. Each round is planned when it begins, at
 * the speed of the round before. The winner's rounds get shorter, so the last one is hardly off.
 * Times are in seconds.
 */
public final class FinalsPace {
  /** The last round takes at most this share of the budget. */
  private static final double LAST_ROUND = 0.15;

  /** The time to start the program and to write the result, which no phase counts. */
  private static final double START_AND_END = 5;

  /** A trial takes about as long as this many steps of training. */
  private static final double STEPS_PER_TRIAL = 2;

  private static final int PACES = 3;

  private final SearchSettings settings;
  private final FinalsPlan.Limits limits;
  private final Variants variants;
  private final Queue<Double> latestPaces = new ArrayDeque<>();
  private Effort effort = Effort.NONE;
  private int workers = 1;
  private long architectures;
  private IntUnaryOperator workersPerModel = models -> 1;

  public FinalsPace(SearchSettings settings, FinalsPlan.Limits limits, Variants variants) {
    this.variants = variants;
    this.settings = settings;
    this.limits = limits;
  }

  Variants variants() {
    return variants;
  }

  FinalsPlan.Front front() {
    return limits.front();
  }

  public void divideBy(IntUnaryOperator workersPerModel) {
    this.workersPerModel = workersPerModel;
  }

  /**
   * Notes the cost of the search so far, and the workers that are present.
   *
   * @param sampled the number of architectures that the search has sampled
   */
  public void review(Effort spent, int present, long sampled) {
    architectures = sampled;
    effort = spent;
    workers = Math.max(1, present);
  }

  /**
   * Returns the plan with which finals begin.
   *
   * @param usual the plan without a budget of time
   * @param least the number of finalists that must take part
   * @param tried the variant of each candidate
   */
  FinalsPlan begin(FinalsPlan usual, int least, int candidates, Variants tried) {
    if (budget() == 0) {
      return usual.withRoomFor(least).among(candidates).trying(tried);
    }
    for (int count = Math.max(least, Math.min(limits.finalists(), candidates)); ; count--) {
      FinalsPlan plan =
          extend(
              new FinalsPlan(
                      count, List.of(), usual.lease(), usual.yardsticks(), 0, usual.brackets())
                  .trying(tried));
      if (count == least || plan.goal(0) >= FinalsPlan.SHORTEST_ROUND) {
        return plan;
      }
    }
  }

  /** Adds a round. If a resumed search has dropped its budget, the planned total stays. */
  FinalsPlan extend(FinalsPlan plan) {
    int round = plan.rounds().size();
    long done = plan.goal(round - 1);
    double pace = Math.max(1e-6, trustedPace(plan));
    double left =
        budget() == 0 ? pace * turns(plan, plan.halvings(), done, plan.total()) : left(plan, pace);
    double share = round < plan.halvings() ? limits.halvingShare() / plan.halvings() : 0;
    // the minibatches that fit into the rounds of the winner, one after another
    double room = left / pace * (1 - share * (plan.halvings() - round));
    int last = Math.max(round, plan.halvings());
    double further = (room - turns(plan, last, done, done)) / turns(plan, last, 0, 1);
    Optional<Selection.Continuation> continuation = variants.selection().continuation();
    if (continuation.isPresent()) {
      return plan.plus(
          nextLease(plan, Math.min(continuation.get().longest() - done, Math.round(further)), left),
          spent());
    }
    // even a late winner gets some minibatches in which its learning rate falls to 0
    long total =
        done + Math.max(Math.max(done / 10, FinalsPlan.SHORTEST_ROUND), Math.round(further));
    long goal;
    if (round < plan.halvings()) {
      goal = done + Math.max(1, Math.round(share * left / pace / turns(plan, round, 0, 1)));
      total = Math.max(total, 2 * goal);
    } else {
      boolean isLast = budget() == 0 || left <= LAST_ROUND * budget();
      goal = isLast ? total : done + (total - done) / (round == 0 ? 8 : 2);
    }
    return plan.plus(new FinalsPlan.Stretch(goal, total), spent());
  }

  /**
   * Plans a round of a winner that keeps the shared weights. It is a single lease, so that the plan
   * follows the workers that come and go.
   *
   * @param further the minibatches for which there is time
   */
  private FinalsPlan.Stretch nextLease(FinalsPlan plan, long further, double left) {
    long done = plan.goal(plan.rounds().size() - 1);
    long rest = Math.max(FinalsPlan.SHORTEST_ROUND, further);
    boolean isLate = budget() == 0 || left <= LAST_ROUND * budget();
    boolean isLast = isLate || rest <= 2 * FinalsPlan.SHORTEST_ROUND;
    // The first leases are short, because the speed of a process that has just started says little.
    if (isLast && !isLate && plan.rounds().size() < PACES - 1) {
      return new FinalsPlan.Stretch(done + rest / 4, done + rest);
    }
    long length =
        isLast
            ? rest
            : Math.max(
                FinalsPlan.SHORTEST_ROUND, done == 0 ? rest / 8 : Math.min(3 * done, rest / 2));
    long leased = Math.min(length, lease(plan));
    boolean leavesTooLittle = rest - leased < FinalsPlan.SHORTEST_ROUND;
    return new FinalsPlan.Stretch(done + (leavesTooLittle ? rest : leased), done + rest);
  }

  /**
   * The most minibatches of a lease. The team of a winner that trains on gets more, so that its
   * leases last as long as one worker's.
   */
  int lease(FinalsPlan plan) {
    int team =
        variants.selection().continuation().isPresent()
            ? workersPerModel.applyAsInt(1 + plan.yardsticks())
            : 1;
    return (int) (plan.lease() / DataParallel.cost(team));
  }

  /**
   * The round of a winner that trains on is one lease, which may have waited for a lost worker or
   * for a model that began again. So the median of the latest rounds counts.
   */
  private double trustedPace(FinalsPlan plan) {
    if (variants.selection().continuation().isEmpty() || plan.rounds().isEmpty()) {
      return pace(plan);
    }
    latestPaces.add(pace(plan));
    if (latestPaces.size() > PACES) {
      latestPaces.remove();
    }
    return latestPaces.stream().sorted().toList().get((latestPaces.size() - 1) / 2);
  }

  /** The time that a worker needs for a minibatch. At first, the epochs give a guess. */
  private double pace(FinalsPlan plan) {
    int round = plan.rounds().size() - 1;
    if (round < 0 && settings.hasFixedWeights()) {
      return workers * spent(Phase.CONTROLLER) / Math.max(1, architectures) / STEPS_PER_TRIAL;
    }
    return round < 0
        ? workers
            * variants.cost()
            * (spent(Phase.SHARED) + spent(Phase.OVERLAPPED))
            / Math.max(1, effort.minibatches())
        : (spent() - plan.plannedAt()) / turns(plan, round, plan.goal(round - 1), plan.goal(round));
  }

  /** The minibatches of the busiest worker in a round. A single yardstick must first catch up. */
  private double turns(FinalsPlan plan, int round, long from, long goal) {
    boolean catchesUp = plan.yardsticks() == 1 && round >= plan.halvings();
    int models = plan.contenders(round) + (catchesUp ? 0 : plan.yardsticksIn(round));
    double cost =
        DataParallel.cost(
            workersPerModel.applyAsInt(plan.contenders(round) + plan.yardsticksIn(round)));
    double own = cost * Math.ceil((double) models / workers) * (goal - from);
    if (!catchesUp) {
      return own;
    }
    double ofYardstick = (double) goal - (round == plan.halvings() ? 0 : from);
    double withOthers = Math.ceil((models + 1.0) / workers) * (goal - from);
    return workers == 1 ? own + ofYardstick : cost * Math.max(ofYardstick, withOthers);
  }

  /** The time for training. Afterwards each winner passes over the validation and the test data. */
  private double left(FinalsPlan plan, double pace) {
    double pass = spent(Phase.DERIVATION) / Math.max(1, settings.candidates().passes());
    double tests =
        variants.closing() > 0
            ? variants.closing() * pace
            : 3 * pass * plan.contenders(plan.halvings());
    return budget() - spent() - Math.min(START_AND_END + tests, 0.2 * budget());
  }

  private double budget() {
    return settings.budget().time().toMillis() / 1e3;
  }

  private double spent() {
    return effort.time().toMillis() / 1e3;
  }

  private double spent(Phase phase) {
    return effort.nanos().getOrDefault(phase, 0L) / 1e9;
  }
}
