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
    boolean followsRow = false;
    for (String line; (line = lines.readLine()) != null; ) {
      if (++number >= headerLine && !line.isBlank()) {
        // Any line of a cell would be a row if one cell were enough.
        boolean isRow =
            cells(line) >= Math.min(columns, Math.max(2, needed))
                && cells(line.stripTrailing()) <= columns;
        eachLineIsRow &= isRow;
        if (place == Place.QUOTED && followsRow && isRow && firstJoiningRows == 0) {
          firstJoiningRows = opened;
        }
        followsRow = isRow;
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
      } else if (next == '\t') {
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
