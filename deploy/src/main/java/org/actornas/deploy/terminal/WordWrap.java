package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.List;

/** Breaks long lines between words, so that a terminal does not break them within a word. */
final class WordWrap {
  private WordWrap() {}

  /**
   * Breaks a line. A word that is wider than the terminal, such as a path, stays whole, so that
   * users can copy it.
   *
   * @param line the text; colour codes have zero width
   * @param indent the indentation of continuation lines
   */
  static List<String> lines(String line, int width, int indent) {
    List<String> lines = new ArrayList<>();
    String current = line;
    while (visible(current).length() > width) {
      int end = lastBreak(current, width);
      if (end < 0) {
        break;
      }
      lines.add(current.substring(0, end).stripTrailing());
      current = " ".repeat(indent) + current.substring(end).stripLeading();
    }
    lines.add(current);
    return lines;
  }

  /**
   * Returns the index of the last space at which the line can be broken to fit. Falls back to the
   * first space, or -1 if there are no spaces.
   */
  private static int lastBreak(String line, int width) {
    int best = -1;
    for (int blank = line.indexOf(' '); blank >= 0; blank = line.indexOf(' ', blank + 1)) {
      String before = line.substring(0, blank);
      if (best >= 0 && visible(before).length() > width) {
        break;
      }
      if (!before.isBlank()) {
        best = blank;
      }
    }
    return best;
  }

  /** Cuts a line that is too wide after a word if it can, so that no number loses digits. */
  static String cut(String line, int width) {
    String plain = visible(line);
    if (plain.length() <= width) {
      return line;
    }
    int room = Math.max(0, width - " ...".length());
    int blank = plain.lastIndexOf(' ', room);
    return plain.substring(0, blank > room / 2 ? blank : room).stripTrailing() + " ...";
  }

  private static String visible(String text) {
    return text.replaceAll("\033\\[[\\d;]*m", "");
  }
}
