package org.actornas.controller.finals;

import java.util.List;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.FinalsPlan;

/** Tells a {@link FinalStage} what trains next. A schedule has no state. */
interface StageSchedule {
  /**
   * Chooses the models, and plans their first round.
   *
   * @param usual the plan without a budget of time
   * @param ranked those of the scored candidates that may enter, best first; not empty
   */
  StageRound first(FinalsPlan usual, List<Trial> scored, List<Trial> ranked);

  /** Plans the round after one whose models have all reached its goal. */
  StageRound next(StageRound ended);

  /** The steps that the busiest worker has yet to take. At first, the round has no models. */
  double stepsLeft(StageRound round, int workers);

  /** Whether a winner is also the yardstick, which then needs no training of its own. */
  default boolean standsForYardstick(Finalist winner) {
    return false;
  }
}
