package org.actornas.languagemodel.speed;

import org.actornas.languagemodel.form.RecurrentCell;

/** Charges a model for its time, by a fixed estimate, so that a search can be repeated. */
@FunctionalInterface
public interface TimeCharge {
  /** Returns the factor on a model's perplexity, which is 1 for the plain LSTM. */
  double handicap(RecurrentCell model);
}
