package org.actornas.runs.plan;

import java.util.Optional;

/** How large the tasks of a search are, and how it trains its result. */
public interface WorkPlan {
  /** The sizes of the tasks in any unit, for the estimate of the remaining time. */
  default TaskSizes sizes() {
    return TaskSizes.UNKNOWN;
  }

  /** Empty if the search has no final stage. */
  default Optional<FinalsPlan> finals() {
    return Optional.empty();
  }

  default FinalStageRules finalStage() {
    return Variants.NONE;
  }
}
