package org.actornas.analysis.report.figure;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes comma-separated values as in RFC 4180, but with LF line endings. */
public final class Csv {
  /** Matches the beginning of a text that a spreadsheet would compute. A number is no formula. */
  private static final Pattern FORMULA =
      Pattern.compile(
          "(?![-+]\\d[\\d.,]*(E[-+]?\\d+)?\\z|-\\z)(\\s*[-=+@]|[\\t\\r])",
          Pattern.CASE_INSENSITIVE);

  private Csv() {}

  public static String text(List<List<String>> rows) {
    return rows.stream()
        .map(row -> row.stream().map(Csv::quoted).collect(Collectors.joining(",", "", "\n")))
        .collect(Collectors.joining());
  }

  /** A number at full precision; empty if it is not finite. */
  public static String number(double value) {
    if (!Double.isFinite(value)) {
      return "";
    }
    boolean whole = value == Math.rint(value) && Math.abs(value) < 1e15;
    return whole ? Long.toString((long) value) : Double.toString(value);
  }

  private static String quoted(String text) {
    String value = FORMULA.matcher(text).lookingAt() ? "'" + text : text;
    boolean plain = value.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
    return plain ? value : "\"" + value.replace("\"", "\"\"") + "\"";
  }
}
