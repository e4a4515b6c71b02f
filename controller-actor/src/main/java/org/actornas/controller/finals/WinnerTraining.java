package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.trial.Trial;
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
record WinnerTraining(WinnerRules rules, StageBudget budget) implements RoundPlanner {
  private static final int SHORTEST_LEASE = FinalsPlan.SHORTEST_ROUND;

  private static final int PERCENT_FOR_EPOCHS = 12;

  @Override
  public FinalStage.Terms terms() {
    return new FinalStage.Terms(PERCENT_FOR_EPOCHS, List.of(rules.standard()));
  }

  @Override
  public boolean followsTeam() {
    return true;
  }

  @Override
  public StageRound first(FinalsPlan usual, List<Trial> scored, List<Trial> ranked) {
    List<Finalist> models = new ArrayList<>();
    for (Trial chosen : rules.choice().apply(ranked)) {
      Variant variant = new Variant(models.size(), chosen.architecture().size(), rules.settings());
      models.add(Finalist.entering(chosen, false, Optional.of(variant)));
    }
    if (usual.yardsticks() > 0) {
      models.add(Finalist.entering(models.get(0).trial(), true, models.get(0).variant()));
    }
    return next(new StageRound(budget.hasTime() ? usual.unplanned(1) : usual.among(1), models, -1));
  }

  @Override
  public StageRound next(StageRound ended) {
    return new StageRound(
        ended.endsPlan() ? extended(ended) : ended.plan(), ended.all(), ended.index() + 1);
  }

  /** If a resumed search has dropped its budget of time, the planned total stays. */
  private FinalsPlan extended(StageRound ended) {
    long done = ended.goal();
    double pace = budget.pace(rules.cost());
    double left = budget.left(rules.closing() * pace);
    long affordable =
        budget.hasTime()
            ? Math.round(left / pace / budget.stepsForEach(1, ended, budget.workers()))
            : ended.plan().total() - done;
    long rest = Math.max(SHORTEST_LEASE, Math.min(rules.longest() - done, affordable));
    long length = nextLength(ended, rest, budget.isLate(left));
    return ended.plan().plus(new FinalsPlan.Stretch(done + length, done + rest), budget.spent());
  }

  /**
   * The first leases are short, because the speed of a process that has just started says little.
   */
  private long nextLength(StageRound ended, long rest, boolean isLate) {
    long done = ended.goal();
    boolean isLast = isLate || rest <= 2 * SHORTEST_LEASE;
    if (isLast && !isLate && !budget.knowsPace()) {
      return rest / 4;
    }
    long wanted =
        isLast
            ? rest
            : Math.max(SHORTEST_LEASE, done == 0 ? rest / 8 : Math.min(3 * done, rest / 2));
    long length = Math.min(wanted, budget.leaseOfTeam(ended));
    return rest - length < SHORTEST_LEASE ? rest : length;
  }

  @Override
  public double stepsLeft(StageRound round, int workers) {
    return round.all().isEmpty()
        ? budget.stepsForEach(round.plan().total(), round, workers)
        : budget.stepsUntil(round.plan().total(), round, workers);
  }
}
