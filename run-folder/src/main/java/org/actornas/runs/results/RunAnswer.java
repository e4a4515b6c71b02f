package org.actornas.runs.results;

import java.util.List;

/**
 * What a run has made of a model that the user had: a few numbers before and after, for display.
 *
 * @param folder that of the model, within the run
 * @param fault says why a model of the run should not be used; empty if all are sound
 * @param sentences say what was lost, and what the numbers rest on
 */
public record RunAnswer(
    String title, String folder, String fault, List<Change> changes, List<String> sentences) {
  /**
   * One number of the original and of the result.
   *
   * @param remark a ratio or an interval; may be empty
   */
  public record Change(String name, String before, String after, String remark) {}
}
