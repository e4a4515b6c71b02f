package org.actornas.controller.finals;

import java.util.List;
import java.util.Map;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.FinalsPlan;

/** Tells a {@link FinalStage} what trains next. A planner has no state. */
interface RoundPlanner {

  FinalStage.Terms terms();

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

  /** Whether a lease grows with its team, and its round ends if that changes. */
  default boolean followsTeam() {
    return false;
  }

  /** Whether the yardstick is the user's architecture, whose speed is unknown. */
  default boolean hasOwnYardstick() {
    return false;
  }

  /** Whether a yardstick can win, because it is in the search space. */
  default boolean mayWin(Finalist yardstick) {
    return false;
  }

  /** Whether a model has joined the candidates, so that no trial has shown that it can run. */
  default boolean isUntried(Finalist model) {
    return false;
  }

  /** Whether a model tries settings of the training, whose numbers its reports keep. */
  default boolean triesSettings(Finalist model) {
    return model.variant().isPresent();
  }

  /** Says where the models come from, by their numbers; empty if all are sampled candidates. */
  default Map<Long, String> origins(List<Finalist> models) {
    return Map.of();
  }
}
