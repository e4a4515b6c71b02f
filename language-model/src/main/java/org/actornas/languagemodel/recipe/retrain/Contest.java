package org.actornas.languagemodel.recipe.retrain;

import java.util.List;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.speed.TimeCharge;
import org.actornas.languagemodel.training.Choice;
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
   * @param closing about how many minibatches of a finalist take as long as its last tests
   */
  Variants variants(int vocabulary, double sharedWork, double closing);

  /** The charge for a model's time, in its reward and in the finals. */
  TimeCharge cost(int vocabulary);

  FinalsModels models(FinalsResult finals);
}
