package org.actornas.protocol.status;

import java.util.Locale;
import java.util.Optional;

/**
 * The share of words in each split that are not in the vocabulary, 0 to 1. The language model sees
 * all these words as {@code <unk>}, which is easy to predict. Unknown words therefore make a result
 * less meaningful. NaN means that the run was made by an earlier version of the program, which did
 * not record the shares.
 */
public record UnknownWords(double train, double valid, double test) {
  /** The share of unknown words that triggers a warning. */
  static final double MANY = 0.3;

  public static final UnknownWords NOT_RECORDED =
      new UnknownWords(Double.NaN, Double.NaN, Double.NaN);

  /** The shares of the three splits, such as {@code 4.8 % / 5.0 % / 5.1 %}. */
  public String text() {
    return percent(train) + " / " + percent(valid) + " / " + percent(test);
  }

  /** A warning to users; empty if no split has many unknown words. */
  public Optional<String> warning() {
    return Math.max(train, Math.max(valid, test)) < MANY || Double.isNaN(train)
        ? Optional.empty()
        : Optional.of(
            "Many words are not in the vocabulary (train / valid / test: %s), so perplexities say little. %s"
                .formatted(text(), Remedy.SMALL_VOCABULARY.sentence()));
  }

  private static String percent(double share) {
    return Double.isNaN(share) ? "-" : String.format(Locale.ROOT, "%.1f %%", 100 * share);
  }
}
