package org.actornas.languagemodel.training;

import java.util.Optional;
import org.actornas.protocol.trial.NumberText;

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

  /** After so many passes, a model lacks text rather than training. */
  private static final int MANY_PASSES = 4;

  /** Says why the model has had few minibatches, without advice; empty if it has had enough. */
  public Optional<String> doubt() {
    if (minibatches >= (passes < 1 ? FEW : FEWEST)) {
      return Optional.empty();
    }
    return Optional.of(
        !lacksText()
            ? "The model is hardly trained: it has had %d minibatches, or %s over the text."
                .formatted(minibatches, inWords(passes))
            : "The text is short: %s over it are only %d minibatches."
                .formatted(inWords(passes), minibatches));
  }

  public boolean lacksText() {
    return passes >= MANY_PASSES;
  }

  /** Words a number of passes without needless digits, as in "0.5 passes". */
  public static String inWords(double passes) {
    String number =
        NumberText.decimal(passes, passes < 0.1 ? 3 : passes < 10 ? 1 : 0)
            .replaceFirst("\\.0+$|(\\.\\d*[1-9])0+$", "$1");
    return number + (number.equals("1") ? " pass" : " passes");
  }
}
