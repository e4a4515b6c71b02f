package org.actornas.languagemodel.speed;

import java.util.Collections;
import java.util.List;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;

/**
 * The part that the time per token plays in a search for cells.
 *
 * @param minimized whether the time is an objective
 * @param bound the most microseconds per token; infinite without a constraint
 * @param lowersReward whether the strategy sees only rewards. Other strategies read the time
 *     itself, and need a reward that stands for the perplexity alone
 */
public record TimeGoal(boolean minimized, double bound, boolean lowersReward) {
  public static final Objective TIME =
      new Objective("microseconds_per_token", Objective.Goal.MIN, 2);

  /** Reads objectives and constraints that a search for cells allows. */
  public static TimeGoal of(
      List<Objective> objectives, List<Constraint> constraints, boolean lowersReward) {
    return new TimeGoal(
        objectives.size() > 1,
        constraints.isEmpty() ? Double.POSITIVE_INFINITY : constraints.get(0).max(),
        lowersReward);
  }

  /** Whether the objectives are none, the perplexity, or the perplexity and then the time. */
  public static boolean allowsObjectives(List<Objective> objectives) {
    List<String> names = objectives.stream().map(Objective::name).toList();
    return objectives.stream().allMatch(one -> one.goal() == Objective.Goal.MIN)
        && Collections.indexOfSubList(List.of(Objective.PERPLEXITY.name(), TIME.name()), names)
            == 0;
  }

  /** Whether the constraints are none, or a positive upper bound on the time. */
  public static boolean allowsConstraints(List<Constraint> constraints) {
    return constraints.stream()
        .allMatch(
            one ->
                one.name().equals(TIME.name())
                    && one.min() <= 0
                    && one.max() > 0
                    && Double.isFinite(one.max()));
  }

  /** Whether the search needs the time at all. */
  public boolean counts() {
    return minimized || Double.isFinite(bound);
  }

  /** The objectives of a search with shared weights. */
  public Objectives objectives() {
    return new Objectives(
        Objective.PERPLEXITY,
        Objectives.Span.STAGE,
        minimized ? List.of(TIME) : List.of(),
        Double.isFinite(bound)
            ? List.of(new Constraint(TIME.name(), Double.NEGATIVE_INFINITY, bound))
            : List.of());
  }
}
