package org.actornas.languagemodel.recipe;

import org.actornas.protocol.log.Labelled;

/** The names of the recipes, which docs/recipes.md compares. */
public enum RecipeName implements Labelled {
  /** The sizes are given. */
  FIXED,
  /** The model has a bound on its parameters. */
  BOUNDED,
  /** The model has a bound, and the controller decides its parts. */
  PARTS,
  /** The controller decides the additions to one LSTM, which keeps the shared weights. */
  ONE_STAGE
}
