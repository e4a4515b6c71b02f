package org.actornas.runs;

import java.util.Locale;
import java.util.Optional;

/**
 * How much of a test split repeats the training split. A model can predict that part from memory.
 *
 * @param share 0 to 1
 */
public record Repetition(double share) {
  /** The share that triggers a warning. */
  private static final double MUCH = 0.2;

  public String percent() {
    return String.format(Locale.ROOT, "%.1f %%", 100 * share);
  }

  public String sentence() {
    return "Of the test split, %s repeats the training split.".formatted(percent());
  }

  /** A warning to users; empty unless the share is large. */
  public Optional<String> warning() {
    return Optional.of(
            sentence()
                + " So the scores hold only for a text with the same formulas and templates.")
        .filter(any -> share >= MUCH);
  }
}
