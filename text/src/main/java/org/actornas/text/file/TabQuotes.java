package org.actornas.text.file;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.Optional;

/**
 * Finds out from all rows what the quotes of a table with tabs mean. Spreadsheets put them around
 * cells, as in CSV, and many other programs write each text as it is.
 */
final class TabQuotes {
  private enum Place {
    START,
    PLAIN,
    QUOTED,
    AFTER_QUOTE
  }

  private final int columns;
  private Place place = Place.START;
  private boolean eachLineIsRow = true;
  private boolean hasQuoteInPlainCell;
  private boolean enclosesTab;

  // Numbers of lines, or 0 for none:
  private long opened;
  private long firstInvalid;
  private long firstJoiningRows;

  /**
   * @param needed the cells that a row must have
   */
  TabQuotes(BufferedReader lines, long headerLine, int columns, int needed) throws IOException {
    this.columns = columns;
    long number = 0;
    for (String line; (line = lines.readLine()) != null; ) {
      if (++number >= headerLine && !line.isBlank()) {
        // Any line of a cell would be a row if one cell were enough.
        eachLineIsRow &=
            cells(line) >= Math.min(columns, Math.max(2, needed))
                && cells(line.stripTrailing()) <= columns;

        read(line, number);
      }
    }
    if (place == Place.QUOTED) {
      noteInvalid();
    }
  }

  private static long cells(String line) {
    return 1 + line.chars().filter(one -> one == '\t').count();
  }

  private void read(String line, long number) {
    for (int at = 0; at <= line.length(); at++) {
      char next = at < line.length() ? line.charAt(at) : '\t';
      if (place == Place.QUOTED) {
        place = next == '"' ? Place.AFTER_QUOTE : place;
        enclosesTab |= next == '\t' && at < line.length();
      } else if (next == '\t') {
        if (place == Place.AFTER_QUOTE && opened < number) {
          noteSeveralLines();
        }
        enclosesTab = false;
        place = Place.START;
      } else if (next == '"' && place != Place.PLAIN) {
        opened = place == Place.START ? number : opened;
        place = Place.QUOTED;
      } else {
        if (place == Place.AFTER_QUOTE) {
          noteInvalid();
        }
        hasQuoteInPlainCell |= next == '"';
        place = Place.PLAIN;
      }
    }
  }

  /** A cell that has swallowed rows has their tabs too. */
  private void noteSeveralLines() {
    if (!enclosesTab && columns > 1) {
      eachLineIsRow = false;
    } else if (firstJoiningRows == 0) {
      firstJoiningRows = opened;
    }
  }

  private void noteInvalid() {
    firstInvalid = firstInvalid == 0 ? opened : firstInvalid;
  }

  boolean areText() {
    return firstInvalid > 0
        || (eachLineIsRow && (hasQuoteInPlainCell || (firstJoiningRows > 0 && columns > 1)));
  }

  /** Warns if the other meaning is possible too. The sentence follows the name of the file. */
  Optional<String> doubt() {
    long line = firstInvalid == 0 ? firstJoiningRows : eachLineIsRow ? 0 : firstInvalid;
    if (line == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "line %d has a quote that may or may not enclose a cell. %s. If that is wrong, save the table as CSV or JSON Lines."
            .formatted(
                line,
                areText()
                    ? "All quotes are read as text, and each line as a row"
                    : "The lines up to the closing quote are read as one row"));
  }
}
