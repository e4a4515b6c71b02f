package org.actornas.analysis.report;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.analysis.report.figure.Csv;
import org.actornas.analysis.report.figure.Figure;

/**
 * A section of the page.
 *
 * @param id the HTML id of the heading
 */
record Section(String id, String title, List<Part> parts) {

  sealed interface Part permits Paragraph, Absent, Gallery, Table, TableLink, Markup {}

  record Paragraph(String text) implements Part {}

  /**
   * A notice that explains which data is missing and how to get it. Text in backticks is rendered
   * as code.
   */
  record Absent(String text) implements Part {}

  /**
   * Figures with a common caption.
   *
   * @param heading may be empty
   */
  record Gallery(String heading, String caption, List<Figure> figures) implements Part {

    /** Returns a gallery, or the notice {@code absent} if there are no figures. */
    static Part of(String heading, String caption, List<Figure> figures, String absent) {
      return figures.isEmpty() ? new Absent(absent) : new Gallery(heading, caption, figures);
    }
  }

  /** A table that has nothing to show. The page says why, and links to its file. */
  record TableLink(String reason, Table table) implements Part {}

  /** Raw HTML. The caller must escape any text in it. */
  record Markup(String html) implements Part {

    /** Escapes text for an element or a quoted attribute. */
    static String escape(String text) {
      return text.replace("&", "&amp;")
          .replace("<", "&lt;")
          .replace(">", "&gt;")
          .replace("\"", "&quot;")
          .replace("'", "&#39;");
    }
  }

  /**
   * A table. The first column holds the headings of the rows.
   *
   * @param name the name of the CSV file, without extension
   * @param bars whether each number is drawn as a share of the first in its row
   */
  record Table(
      String name, String caption, List<String> head, List<List<String>> rows, boolean bars)
      implements Part {

    Table(String name, String caption, List<String> head, List<List<String>> rows) {
      this(name, caption, head, rows, false);
    }

    /** Formats the table as CSV, with ASCII minus signs and empty fields for missing values. */
    String csv() {
      return Csv.text(
          Stream.concat(Stream.of(head), rows.stream())
              .map(
                  row ->
                      row.stream()
                          .map(cell -> cell.equals(PageNumbers.NONE) ? "" : cell.replace('−', '-'))
                          .toList())
              .toList());
    }
  }
}
