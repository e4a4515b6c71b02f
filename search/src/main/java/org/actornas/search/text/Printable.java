package org.actornas.search.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes users' text safe for a terminal, so that it can neither break lines nor send commands. */
public final class Printable {
  /** Matches control characters, line separators, and the marks that reorder a line. */
  private static final Pattern UNSAFE =
      Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

  private Printable() {}

  /** Replaces each unsafe character by its escape sequence in JSON. */
  public static String of(String text) {
    return UNSAFE
        .matcher(text)
        .replaceAll(unsafe -> Matcher.quoteReplacement(escaped(unsafe.group().charAt(0))));
  }

  private static String escaped(char character) {
    return switch (character) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u%04x".formatted((int) character);
    };
  }
}
