package org.actornas.controller.task;

import java.util.Optional;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.runs.plan.Variants;

/**
 * How the finals are held.
 *
 * @param limits shape the finals if a budget of time replaces their plan
 * @param yardstick the user's own architecture, if the problem has no standard model
 * @param sizes the work of the tasks, for the estimate of the time left
 */
public record FinalsRules(
    FinalsPlan.Limits limits,
    Variants variants,
    Optional<StartingPoint> yardstick,
    TaskSizes sizes) {
  public FinalsRules(FinalsPlan.Limits limits, Variants variants) {
    this(limits, variants, Optional.empty(), TaskSizes.UNKNOWN);
  }
}
