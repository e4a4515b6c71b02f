package org.actornas.analysis.measure;

/**
 * The columns of the paper's Table 1: measures of similarity or difference between two
 * architectures. If the controller remembers its choices, similar architectures have similar hidden
 * states. The distance between states then correlates negatively with a measure of similarity, and
 * positively with a measure of difference.
 */
public enum PairMeasure {
  COMMON_ACTIVATIONS("common activations"),
  COMMON_ACTIVATIONS_ON_COMMON_EDGES("common activations (published code)"),
  COMMON_CONNECTIONS("common connections"),
  COMMON_EDGES("common connections (published code)"),
  EDIT_DISTANCE("edit distance"),
  /** Graph edit distance without activations, as in the published code. */
  EDIT_DISTANCE_UNLABELLED("edit distance (no labels)"),
  /** Absolute difference of validation perplexity under the shared weights. */
  PERFORMANCE("performance");

  private final String title;

  PairMeasure(String title) {
    this.title = title;
  }

  /** The column's heading. */
  public String title() {
    return title;
  }
}
