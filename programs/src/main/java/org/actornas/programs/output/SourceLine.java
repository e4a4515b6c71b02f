package org.actornas.programs.output;

import java.util.List;
import org.actornas.programs.trial.EvaluationMethod;

/**
 * The place where a number was printed.
 *
 * @param text a line, or all lines of an object
 * @param position about where the number is in the text
 * @param doubts warnings that matter only if this value counts
 */
record SourceLine(String text, int position, List<String> doubts) {
  private static final int LONGEST = 200;
  private static final int AFTER = 60;

  /** The place of a field of an object. The name may be a path with dots. */
  static SourceLine ofField(String text, String name, List<String> doubts) {
    String key = text.contains(name) ? name : name.substring(name.lastIndexOf('.') + 1);
    int quoted = Math.max(text.indexOf('"' + key + '"'), text.indexOf("'" + key + "'"));
    return new SourceLine(text, (quoted < 0 ? text.indexOf(key) : quoted) + key.length(), doubts);
  }

  /** Passes on the line and the doubts of a number that counts. */
  void report(String name, EvaluationMethod.StepListener listener) {
    listener.quoted(name, quote());
    doubts.forEach(listener::doubted);
  }

  /** The text in one line, or the part of a long one that has the number. */
  String quote() {
    int end = Math.min(text.length(), Math.max(LONGEST, position + AFTER));
    int start = Math.max(0, end - LONGEST);
    String part = text.substring(start, end).replaceAll("\\n\\s*|[\\p{Cc}\\p{Cs}]+", " ").strip();
    return (start > 0 ? "..." : "") + part + (end < text.length() ? "..." : "");
  }
}
