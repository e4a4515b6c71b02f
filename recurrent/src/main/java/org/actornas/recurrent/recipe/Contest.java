package org.actornas.recurrent.recipe;

import java.util.List;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.Variants;

/** Who enters the finals, in which variants, and how their results are shown. */
public sealed interface Contest permits CellContest, PartsContest {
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
   */
  Variants variants(int vocabulary, double sharedWork, double tested);

  /** The charge for a model's time, in its reward and in the finals. */
  PartsCost cost(int vocabulary);

  FinalsModels models(FinalsResult finals);
}
