package org.actornas.runs.results;

import java.util.List;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;

/** Shows a loss as a loss, although a search without named objectives ranks by its negative. */
public final class ShownObjectives {
  private static final Objective LOSS = new Objective("loss", Objective.Goal.MIN, -1);

  private ShownObjectives() {}

  /**
   * Replaces the reward by the loss if each trial got its reward from a loss. The result ranks the
   * trials in the same order.
   */
  public static Objectives of(Objectives objectives, List<Trial> trials) {
    List<Trial> scored = trials.stream().filter(objectives::succeeded).toList();
    return !scored.isEmpty()
            && scored.stream().allMatch(one -> LOSS.of(one.result()) == -one.reward())
        ? asLoss(objectives)
        : objectives;
  }

  /** Returns a status for people. It has the loss as its objective if its metrics have one. */
  public static Standing of(Standing now) {
    Objectives loss = asLoss(now.objectives());
    String best = Metric.BEST_VALUE.column(loss);
    return now.metrics().stream().noneMatch(metric -> metric.name().equals(best))
        ? now
        : new Standing(
            now.epoch(),
            now.epochs(),
            now.phase(),
            now.done(),
            now.total(),
            now.trainLoss(),
            now.bufferCapacity(),
            loss,
            now.metrics(),
            now.remainingSeconds());
  }

  /** Replaces the default objective of a program by the loss. Leaves other objectives unchanged. */
  public static Objectives asLoss(Objectives objectives) {
    return objectives.span() == Objectives.Span.SEARCH
            && objectives.all().equals(List.of(Objective.REWARD))
        ? new Objectives(LOSS, objectives.span(), List.of(), objectives.constraints())
        : objectives;
  }

  /** Converts a value of the ranking's main objective to the shown one. */
  public static double value(Objectives ranked, Objectives shown, double value) {
    return shown.main().cost(ranked.main().cost(value));
  }
}
