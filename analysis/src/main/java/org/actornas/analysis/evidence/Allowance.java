package org.actornas.analysis.evidence;

import java.util.Optional;

/**
 * What a search with shared weights could use to find its result. A comparison is fair only if both
 * searches had the same.
 *
 * @param evaluations the number of evaluations before the final samples
 * @param selectsBest whether the final samples are the best results, and not new proposals
 * @param retraining the epochs or minibatches that the chosen architecture is retrained for; 0 if
 *     it is not
 */
public record Allowance(long evaluations, int finalSamples, boolean selectsBest, long retraining) {
  public static final Allowance NONE = new Allowance(0, 0, false, 0);

  /** Names the first difference from another search, as the object of "they differ in". */
  public Optional<String> difference(Allowance other) {
    if (evaluations != other.evaluations) {
      return Optional.of(
          "their numbers of evaluations (%d and %d)".formatted(evaluations, other.evaluations));
    } else if (finalSamples != other.finalSamples) {
      return Optional.of(
          "their numbers of final samples (%d and %d)".formatted(finalSamples, other.finalSamples));
    } else if (selectsBest != other.selectsBest) {
      return Optional.of(
          "their final samples, which are the best results of one and new proposals of the other (search.final-selection)");
    }
    return retraining == other.retraining
        ? Optional.empty()
        : Optional.of("the length of their retraining");
  }
}
