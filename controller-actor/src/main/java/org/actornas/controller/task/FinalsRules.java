package org.actornas.controller.task;

import java.util.Optional;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.TaskSizes;
import org.actornas.strategies.proposal.SimpleDesigns;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * How the final stage is held.
 *
 * @param limits shape the finals if a budget of time replaces their plan
 * @param yardstick the user's own architecture, if the problem has no standard model
 * @param sizes the work of the tasks, for the estimate of the time left
 * @param otherRate a factor on the learning rate that competes among the designs; 1 for none
 */
public record FinalsRules(
    FinalsPlan.Limits limits,
    FinalStageRules stage,
    Optional<StartingPoint> yardstick,
    TaskSizes sizes,
    Optional<SimpleDesigns> designs,
    float otherRate) {
  public FinalsRules(FinalsPlan.Limits limits, FinalStageRules stage) {
    this(limits, stage, Optional.empty(), TaskSizes.UNKNOWN, Optional.empty(), 1);
  }
}
