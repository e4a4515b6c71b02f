package org.actornas.search.config;

import com.typesafe.config.ConfigOrigin;

/**
 * One mistake in a configuration.
 *
 * @param key the key, such as {@code nas.search.epochs}; empty if the mistake is not in a key
 * @param value the value as the user wrote it; empty if the key itself is wrong
 * @param where the file and line, or the command-line option, that set the key
 * @param expected what is wrong or what was expected
 */
public record ConfigProblem(String key, String value, String where, String expected) {
  /** The maximum length of a value in an error message. Longer values would obscure the error. */
  private static final int LONGEST = 100;

  /**
   * Returns two lines. The first line has the key, its value and where they were set. The second
   * line says what is wrong or what was expected.
   */
  public String text() {
    boolean isShown = !value.isEmpty() && value.length() <= LONGEST;
    String given = isShown ? key + " = " + value : key;
    String heading = given.isEmpty() ? where : given + "   (" + where + ")";
    return heading + System.lineSeparator() + "    " + expected;
  }

  /**
   * Returns where a value was set: {@code my.conf:12}, {@code preset/paper.conf:3}, or an option
   * such as {@code --epochs 0}.
   */
  static String place(ConfigOrigin origin) {
    // Typesafe Config describes origins as "my.conf: 12" or "preset/paper.conf @ jar:file:...: 3"
    String source = origin.description().replaceFirst(": \\d+$", "").replaceFirst(" @ .*$", "");
    return source.startsWith("--") || origin.lineNumber() < 1
        ? source
        : source + ":" + origin.lineNumber();
  }
}
