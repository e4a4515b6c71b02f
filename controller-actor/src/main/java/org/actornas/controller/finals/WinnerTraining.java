package org.actornas.controller.finals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.DataParallel;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Variant;
import org.actornas.runs.plan.WinnerRules;

/**
 * Trains the winner of a search on from the shared weights, with all workers. It has no rival. A
 * reserve waits in case it diverges, and a yardstick may train beside it.
 *
 * <p>With a budget of time, each round is one lease, so that the plan follows the workers that come
 * and go. Times are in seconds.
 */
final class WinnerTraining extends FinalStage {
  private static final int PERCENT_FOR_EPOCHS = 12;

  /**
   * A lease may have waited for a lost worker or for a model that began again. So the median pace
   * of this many counts.
   */
  private static final int PACES = 3;

  private static final int SHORTEST_LEASE = FinalsPlan.SHORTEST_ROUND;

  /** A lease is planned for at most half of the time that is left, and may take this share. */
  private static final double DEADLINE = 0.75;

  /** The last lease is planned for all that time. */
  private static final double LAST_DEADLINE = 1.25;

  private final WinnerRules rules;
  private final StageBudget budget;
  private final Queue<Double> latestPaces = new ArrayDeque<>();

  /** Whether the round has ended for a change of its team, so that its pace says nothing. */
  private boolean teamHasChanged;

  WinnerTraining(Subject subject, WinnerRules rules, StageBudget budget) {
    super(subject);
    this.rules = rules;
    this.budget = budget;
  }

  @Override
  public int percentForEpochs() {
    return PERCENT_FOR_EPOCHS;
  }

  @Override
  public List<Architecture> requiredCandidates() {
    return List.of(rules.standard());
  }

  @Override
  Snapshot enter(List<Trial> scored, List<Trial> ranked) {
    List<Finalist> models = new ArrayList<>();
    for (Trial chosen : rules.choice().apply(ranked)) {
      Variant variant = new Variant(models.size(), chosen.architecture().size(), rules.settings());
      models.add(Finalist.entering(chosen, false, Optional.of(variant)));
    }
    if (plan.yardsticks() > 0) {
      models.add(Finalist.entering(models.get(0).trial(), true, models.get(0).variant()));
    }
    plan = budget.hasTime() ? plan.unplanned(1) : plan.among(1);
    return new Snapshot(budget.hasTime() ? extended() : plan, models, List.of(), 0);
  }

  @Override
  List<Finalist> field() {
    return contenders().limit(1).toList();
  }

  @Override
  List<Finalist> winners() {
    return field();
  }

  /** Notes the pace of the lease. */
  @Override
  void endRound() {
    if (teamHasChanged) {
      teamHasChanged = false;
      return;
    }
    long minibatches = plan.goal(round) - plan.goal(round - 1);
    latestPaces.add(budget.paceSince(plan, steps(minibatches, budget.workers())));
    if (latestPaces.size() > PACES) {
      latestPaces.remove();
    }
  }

  private double pace() {
    return latestPaces.isEmpty()
        ? budget.guessedPace(rules.cost())
        : latestPaces.stream().sorted().toList().get((latestPaces.size() - 1) / 2);
  }

  @Override
  public boolean isOverdue(Task.ModelTraining task, long minibatches) {
    return mayEndRoundAt(minibatches)
        && task.until() - minibatches > SHORTEST_LEASE
        && isPastDeadline();
  }

  private boolean isPastDeadline() {
    double taken = budget.spent() - plan.plannedAt();
    double available = taken + budget.left(rules.closing() * pace());
    return taken > available * (plan.goal(round) < plan.total() ? DEADLINE : LAST_DEADLINE);
  }

  /** A yardstick must reach the same goal, and a model that began again must catch up first. */
  private boolean mayEndRoundAt(long minibatches) {
    return budget.hasTime()
        && plan.yardsticks() == 0
        && round == plan.rounds().size() - 1
        && minibatches > plan.goal(round - 1);
  }

  /** Ends the round too, so that the rest is planned anew. */
  @Override
  void endedEarly(long minibatches) {
    if (mayEndRoundAt(minibatches)) {
      teamHasChanged = !isPastDeadline();
      plan = plan.shortenedTo(minibatches);
    }
  }

  /** If a resumed search has dropped its budget of time, the planned total stays. */
  @Override
  FinalsPlan extended() {
    long done = plan.goal(plan.rounds().size() - 1);
    double pace = pace();
    double left = budget.left(rules.closing() * pace);
    long affordable =
        budget.hasTime()
            ? Math.round(left / pace / steps(1, budget.workers()))
            : plan.total() - done;
    long rest = Math.max(SHORTEST_LEASE, Math.min(rules.longest() - done, affordable));
    long length = nextLength(done, rest, budget.isLate(left));
    return plan.plus(new FinalsPlan.Stretch(done + length, done + rest), budget.spent());
  }

  /**
   * The first leases are short, because the speed of a process that has just started says little.
   */
  private long nextLength(long done, long rest, boolean isLate) {
    boolean isLast = isLate || rest <= 2 * SHORTEST_LEASE;
    if (isLast && !isLate && latestPaces.size() < PACES - 1) {
      return rest / 4;
    }
    long wanted =
        isLast
            ? rest
            : Math.max(SHORTEST_LEASE, done == 0 ? rest / 8 : Math.min(3 * done, rest / 2));
    long length = Math.min(wanted, leaseLength());
    return rest - length < SHORTEST_LEASE ? rest : length;
  }

  /** A team gets more minibatches, so that its leases last about as long as one worker's. */
  @Override
  int leaseLength() {
    return (int) (plan.lease() / DataParallel.cost(budget.workersPerModel(models())));
  }

  @Override
  double stepsLeft(int workers) {
    return hasBegun()
        ? budget.steps(
            running().map(one -> plan.total() - one.done()).filter(rest -> rest > 0).toList(),
            models(),
            workers)
        : steps(plan.total(), workers);
  }

  /** The steps of the busiest worker for some minibatches of the winner and of any yardstick. */
  private double steps(long minibatches, int workers) {
    return budget.steps(Collections.nCopies(models(), minibatches), models(), workers);
  }
}
