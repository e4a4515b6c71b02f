package org.actornas.recurrent.training;

import java.util.Locale;
import java.util.Optional;

/**
 * How long a model has trained.
 *
 * @param passes the number of passes over the training split
 */
public record TrainingLength(long minibatches, double passes) {
  /** A model with fewer minibatches writes fragments, however short its text is. */
  private static final int FEWEST = 200;

  /** A model with fewer minibatches is hardly trained unless it has read all of its text. */
  private static final int FEW = 500;

  /** Says that the model is hardly trained, without advice; empty if it is not. */
  public Optional<String> doubt() {
    return Optional.of(
            String.format(
                Locale.ROOT,
                "The model is hardly trained: it has had %,d minibatches, or %.2f passes over the text.",
                minibatches,
                passes))
        .filter(any -> minibatches < (passes < 1 ? FEW : FEWEST));
  }
}
