package org.actornas.recurrent.training;

import org.actornas.recurrent.form.Parts;
import org.actornas.recurrent.form.RecurrentCell;

/**
 * Charges a model for the time that its parts and nodes take from a budget of time. All models of a
 * search have equally many parameters, so they differ by the work that needs none. The estimate is
 * fixed, so that a search can be repeated.
 *
 * @param parameters the size of the models
 * @param weight the percent of perplexity that one percent of time costs; 0 if time is free
 */
public record PartsCost(long parameters, double weight) {
  public static final PartsCost FREE = new PartsCost(1, 0);

  // Each of these takes as long as so many further parameters.
  private static final double COPYING = 45_000;
  private static final double WINDOW_TOKEN = 2;
  private static final double GATE = 8_000;
  private static final double FURTHER_NODE = 6_000;

  /** Returns the factor on a model's perplexity, which is 1 for the plain LSTM. */
  public double handicap(RecurrentCell model) {
    Parts parts = model.parts();
    double extra =
        (parts.copies() ? COPYING + WINDOW_TOKEN * parts.window() : 0)
            + (parts.gate() ? GATE : 0)
            + FURTHER_NODE * (model.nodes() - 1);
    return StrictMath.pow(1 + extra / (double) parameters, weight);
  }
}
