package org.actornas.deploy.terminal;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.search.text.Printable;

/** Formats rows as a table in which each column is as wide as its widest entry. */
public final class TextTable {
  private static final int GAP = 2;

  private TextTable() {}

  /**
   * Writes a table.
   *
   * @param cells equal-length rows, starting with the headings. Control characters are escaped
   */
  public static List<String> lines(List<List<String>> cells) {
    List<List<String>> rows =
        cells.stream().map(row -> row.stream().map(Printable::of).toList()).toList();
    int[] widths =
        IntStream.range(0, rows.get(0).size())
            .map(column -> rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0))
            .toArray();
    return rows.stream().map(row -> line(row, widths)).toList();
  }

  /** Writes the headings and the rows of a table, without its title and caption. */
  public static List<String> lines(ResultTable table) {
    return lines(Stream.concat(Stream.of(table.head()), table.rows().stream()).toList());
  }

  private static String line(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < widths.length; column++) {
      String text = row.get(column);
      line.append(text).append(" ".repeat(widths[column] - text.length() + GAP));
    }
    return line.toString().stripTrailing();
  }
}
