package org.actornas.programs.output;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place where a number was printed.
 *
 * @param text a line, or all lines of an object
 * @param position where the number begins in the text
 */
record Place(String text, int position) {
  private static final int LONGEST = 200;
  private static final int AFTER = 70;

  /** The place of a field of an object. The name may be a path with dots. */
  static Place ofField(String text, String name) {
    String key = text.contains(name) ? name : name.substring(name.lastIndexOf('.') + 1);
    Matcher field =
        Pattern.compile("(?<![\\w/-])" + Pattern.quote(key) + "[\"']?\\s*:\\s*[\"']?")
            .matcher(text);
    return new Place(text, field.find() ? field.end() : 0);
  }

  /** The text in one line, or the part of a long one that has the number. */
  String quote() {
    int end = Math.min(text.length(), Math.max(LONGEST, position + AFTER));
    int start = Math.max(0, end - LONGEST);
    String part = text.substring(start, end).replaceAll("\\n\\s*|[\\p{Cc}\\p{Cs}]+", " ").strip();
    return (start > 0 ? "..." : "") + part + (end < text.length() ? "..." : "");
  }
}
