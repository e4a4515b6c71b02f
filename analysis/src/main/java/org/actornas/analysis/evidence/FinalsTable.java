package org.actornas.analysis.evidence;

import java.util.List;

/**
 * The models of finals that have more to show than a winner, as the summary, the page and the
 * report show them.
 *
 * @param chosen sentences that say what the finals chose
 * @param caption explains the columns
 * @param head the headings of the columns. A narrow terminal leaves out the last column
 */
public record FinalsTable(
    String chosen, String caption, List<String> head, List<List<String>> rows, List<Chart> charts) {
  public static final String TITLE = "What the search chose";

  /**
   * A scatter chart with at least one point.
   *
   * @param x the title of the horizontal axis
   * @param y the title of the vertical axis
   */
  public record Chart(String title, String x, String y, List<Group> groups) {}

  /**
   * The points that look alike.
   *
   * @param chosen whether the model was trained to the end
   */
  public record Group(String name, boolean yardstick, boolean chosen, List<Dot> dots) {}

  /** A model at finite coordinates. */
  public record Dot(double x, double y, String label) {}
}
