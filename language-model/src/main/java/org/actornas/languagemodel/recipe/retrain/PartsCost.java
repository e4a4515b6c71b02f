package org.actornas.languagemodel.recipe.retrain;

import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.speed.TimeCharge;

/**
 * Charges a model for the time that its parts and nodes take from a budget of time. All models of a
 * search have equally many parameters, so they differ by the work that needs none.
 *
 * @param parameters the size of the models
 * @param weight the percent of perplexity that one percent of time costs; 0 if time is free
 */
public record PartsCost(long parameters, double weight) implements TimeCharge {
  public static final PartsCost FREE = new PartsCost(1, 0);

  /** A further node takes as long as so many further parameters. */
  private static final double FURTHER_NODE = 6_000;

  @Override
  public double handicap(RecurrentCell model) {
    double extra = FURTHER_NODE * (model.nodes() - 1) + CostModel.ofParts(model.parts());
    return StrictMath.pow(1 + extra / (double) parameters, weight);
  }
}
