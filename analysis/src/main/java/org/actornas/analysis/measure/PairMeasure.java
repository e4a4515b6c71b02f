package org.actornas.analysis.measure;

/**
 * The columns of the paper's Table 1: what two architectures have in common, or how much they
 * differ. If the controller remembers its choices, the distance of hidden states correlates
 * negatively with similarities and positively with differences.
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
