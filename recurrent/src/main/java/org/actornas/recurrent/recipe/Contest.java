package org.actornas.recurrent.recipe;

import java.util.List;
import java.util.Optional;
import org.actornas.recurrent.training.Choice;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;

/** Who enters the finals, in which variants, and how their results are shown. */
public sealed interface Contest permits CellContest, PartsContest, OneStageContest {
  /** What the finals decide besides the wiring. */
  List<Choice> choices();

  /** The fewest nodes that a finalist may have. */
  int fewestNodes();

  /**
   * Returns what the finals try.
   *
   * @param sharedWork the weights of a cell in shared training, times the tokens of its minibatch
   * @param tested the tokens that a trained model reads in its last tests, at twice the speed of
   *     training
   * @param longest the minibatches that from-scratch.epochs allows
   */
  FinalStageRules variants(int vocabulary, double sharedWork, double tested, long longest);

  /** Divides the budget; see {@link FinalsPlan#of}. */
  default Optional<FinalsPlan> plan(FinalsPlan.Limits limits, double searched, long longest) {
    return FinalsPlan.of(limits, searched, longest);
  }

  /** The charge for a model's time, in its reward and in the finals. */
  TimeCharge cost(int vocabulary);

  FinalsModels models(FinalsResult finals);
}
