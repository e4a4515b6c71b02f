package org.actornas.analysis.report.figure;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes comma-separated values as in RFC 4180, but with LF line endings. */
public final class Csv {
  /** Matches the beginning of a text that a spreadsheet would compute. */
  private static final Pattern FORMULA = Pattern.compile("\\s*[-=+@]|[\\t\\r]");

  /**
   * Matches a dash or a number, also with its spread, range or p-value, as in {@code -0.5 ± 0.1, 2
   * of 3 seeds}. Such a text can name no function and no cell.
   */
  private static final Pattern NUMBERS =
      Pattern.compile(
          "-|%1$s( %%)?((,| ±| →| to| of|, without)? \\(?(< )?%1$s( %%| seeds| infinite| epochs?)?\\)?){0,9}"
              .formatted("[-+]?(\\d[\\d.,]*([eE][-+]?\\d+)?|∞)"));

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
    String value =
        FORMULA.matcher(text).lookingAt() && !NUMBERS.matcher(text).matches() ? "'" + text : text;
    boolean plain = value.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
    return plain ? value : "\"" + value.replace("\"", "\"\"") + "\"";
  }
}
