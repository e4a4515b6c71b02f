package org.actornas.analysis.evidence;

import java.util.List;

/**
 * A table with which a problem begins {@code nas show}, the page and the report.
 *
 * @param name names the table in addresses and files
 * @param caption explains the columns
 * @param head the headings of the columns. The first column has the headings of the rows
 * @param bars whether the page and the report draw each number as a share of the first in its row
 */
public record ResultTable(
    String name,
    String title,
    String caption,
    List<String> head,
    List<List<String>> rows,
    boolean bars,
    List<FinalsTable.Chart> charts) {

  public ResultTable(
      String name, String title, String caption, List<String> head, List<List<String>> rows) {
    this(name, title, caption, head, rows, false, List.of());
  }

  public ResultTable withBars() {
    return new ResultTable(name, title, caption, head, rows, true, charts);
  }

  public ResultTable with(List<FinalsTable.Chart> drawn) {
    return new ResultTable(name, title, caption, head, rows, bars, drawn);
  }
}
