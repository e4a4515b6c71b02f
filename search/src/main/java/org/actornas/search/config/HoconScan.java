package org.actornas.search.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the keys and values of a HOCON text as they were typed. The parser forgets their quotes and
 * joins neighbours that lack a comma, so its result cannot show such mistakes. The scan accepts any
 * text, and leaves errors of syntax to the parser.
 */
final class HoconScan {
  /** Stands in a {@linkplain Typed#shape shape} for a quoted text. */
  static final char QUOTED = '"';

  /** The place of a piece of text in its group or list. */
  enum Role {
    KEY,
    /** A key that its group has already, or that lies inside or around such a key. */
    REPEATED_KEY,
    /** The value of a key. */
    VALUE,
    /** The only element of a list that is the value of a key. */
    ONLY_ELEMENT,
    /** Any other element of a list. */
    ELEMENT
  }

  /**
   * A key or a value.
   *
   * @param path the keys that enclose it, each preceded by a dot
   * @param offset the index of its first character in the whole text
   * @param source its text
   * @param shape its text, in which each quoted text, list, group and substitution is reduced to
   *     its first character
   */
  record Typed(Role role, String path, int line, int offset, String source, String shape) {
    boolean isKey() {
      return role == Role.KEY || role == Role.REPEATED_KEY;
    }
  }

  /** Reports that the nesting exceeds {@link ConfigLimits#NESTING}. */
  static final class TooDeepException extends RuntimeException {
    final int line;

    TooDeepException(int line) {
      super(
          "the text is nested too deeply: expected at most %d groups and lists inside each other"
              .formatted(ConfigLimits.NESTING));
      this.line = line;
    }
  }

  private final String text;
  private final Consumer<Typed> listener;
  private int at;
  private int line = 1;

  private HoconScan(String text, Consumer<Typed> listener) {
    this.text = text;
    this.listener = listener;
  }

  /**
   * Passes each key and value of a text to the listener.
   *
   * @throws TooDeepException if the text is nested too deeply
   */
  static void scan(String text, Consumer<Typed> listener) {
    HoconScan scan = new HoconScan(text, listener);
    while (scan.at < text.length()) {
      scan.group("", 0);
    }
  }

  /** Reads fields up to and including the closing bracket. */
  private void group(String path, int depth) {
    Set<String> keys = new HashSet<>();
    Set<String> groups = new HashSet<>();
    while (hasItem(depth)) {
      Typed key = pieces(Role.KEY, path, depth);
      String name = key.source().replace("\"", "");
      int inner = depth + (int) key.shape().chars().filter(c -> c == '.').count();
      requireDepth(inner);
      String group = key.shape().replaceFirst("(?s)\\.[^.]*$", "");
      boolean isRepeated = keys.contains(name) || groups.contains(name) || keys.contains(group);
      if (inner > depth) {
        groups.add(group);
      }
      keys.add(key.shape().indexOf(QUOTED) < 0 || !name.contains(".") ? name : key.source());
      listener.accept(isRepeated ? as(Role.REPEATED_KEY, key) : key);
      skipBlanks();
      if (isAt("=:{[")) {
        at += isAt("=:") ? 1 : 0;
        skipBlanks();
        listener.accept(pieces(Role.VALUE, name.isEmpty() ? path : path + "." + name, inner));
      }
    }
  }

  /** Reads elements up to and including the closing bracket. */
  private void list(String path, int depth, boolean isValueOfKey) {
    List<Typed> elements = new ArrayList<>();
    while (hasItem(depth)) {
      elements.add(pieces(Role.ELEMENT, path, depth));
    }
    boolean isOnly = isValueOfKey && elements.size() == 1;
    elements.forEach(each -> listener.accept(isOnly ? as(Role.ONLY_ELEMENT, each) : each));
  }

  /** Moves to the next field or element. At the end of the group or list, moves behind it. */
  private boolean hasItem(int depth) {
    requireDepth(depth);
    skipBlanks();
    while (isAt(",")) {
      at++;
      skipBlanks();
    }
    if (isAt("]}")) {
      at++;
      return false;
    }
    return at < text.length();
  }

  private Typed pieces(Role role, String path, int depth) {
    int start = at;
    int firstLine = line;
    String ends = role == Role.KEY ? ",\n]}=:{[" : ",\n]}";
    StringBuilder shape = new StringBuilder();
    while (at < text.length() && !isAt(ends) && !isAtComment()) {
      char first = text.charAt(at++);
      shape.append(first);
      if (first == QUOTED) {
        skipQuoted();
      } else if (first == '$' && isAt("{")) {
        skipPast("}");
      } else if (first == '[') {
        list(path, depth + 1, role == Role.VALUE);
      } else if (first == '{') {
        group(path, depth + 1);
      }
    }
    return new Typed(
        role, path, firstLine, start, stripped(text.substring(start, at)), stripped(shape));
  }

  private void skipQuoted() {
    if (text.startsWith("\"\"", at)) {
      at += 2;
      skipPast("\"\"\"");
      while (isAt("\"")) {
        at++;
      }
      return;
    }
    while (at < text.length() && !isAt("\"\n")) {
      at = Math.min(text.length(), at + (isAt("\\") ? 2 : 1));
    }
    at += isAt("\"") ? 1 : 0;
  }

  private void skipPast(String end) {
    int found = text.indexOf(end, at);
    int next = found < 0 ? text.length() : found + end.length();
    while (at < next) {
      advance();
    }
  }

  private void skipBlanks() {
    while (at < text.length() && (isBlank(text.charAt(at)) || isAtComment())) {
      if (isAtComment()) {
        skipPast("\n");
      } else {
        advance();
      }
    }
  }

  private void advance() {
    line += text.charAt(at++) == '\n' ? 1 : 0;
  }

  private boolean isAt(String characters) {
    return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
  }

  private boolean isAtComment() {
    return isAt("#") || text.startsWith("//", at);
  }

  private void requireDepth(int depth) {
    if (depth > ConfigLimits.NESTING) {
      throw new TooDeepException(line);
    }
  }

  /** Whether HOCON counts a character as white space. */
  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == '\uFEFF';
  }

  private static String stripped(CharSequence text) {
    int end = text.length();
    while (end > 0 && isBlank(text.charAt(end - 1))) {
      end--;
    }
    return text.subSequence(0, end).toString();
  }

  private static Typed as(Role role, Typed typed) {
    return new Typed(
        role, typed.path(), typed.line(), typed.offset(), typed.source(), typed.shape());
  }
}
