package org.actornas.search.text;

/**
 * The capabilities of a terminal.
 *
 * @param width the number of columns
 * @param colour whether to write ANSI colours
 * @param unicode whether the encoding has more characters than ASCII
 */
public record Style(int width, boolean colour, boolean unicode) {
  /** The style for files and pipes. */
  public static final Style PLAIN = new Style(100, false, false);

  private static final String RESET = "\033[0m";

  public Style withWidth(int columns) {
    return new Style(columns, colour, unicode);
  }

  public String bold(String text) {
    return in("\033[1m", text);
  }

  public String dim(String text) {
    return in("\033[2m", text);
  }

  public String good(String text) {
    return in("\033[32m", text);
  }

  public String warning(String text) {
    return in("\033[33m", text);
  }

  public String error(String text) {
    return in("\033[31m", text);
  }

  /** Returns a horizontal bar that is filled from the left. */
  public String bar(double fraction, int columns) {
    int filled = (int) Math.floor(Math.max(0, Math.min(1, fraction)) * columns);
    String full = unicode ? "━" : "#";
    String empty = unicode ? "─" : "-";
    return good(full.repeat(filled)) + dim(empty.repeat(columns - filled));
  }

  private String in(String code, String text) {
    return colour && !text.isEmpty() ? code + text + RESET : text;
  }
}
