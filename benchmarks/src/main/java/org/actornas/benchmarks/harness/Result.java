package org.actornas.benchmarks.harness;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The measurements of one subject: a row in a table of results.
 *
 * @param table the title of the table
 * @param values the values by column name, in display order; all rows of a table have the same
 *     columns
 */
public record Result(String table, String subject, Map<String, Spread> values) {

  public static Result of(String table, String subject) {
    return new Result(table, subject, new LinkedHashMap<>());
  }

  /** Adds a column with one or several measurements of the same value. */
  public Result with(String column, double... measured) {
    values.put(column, Spread.of(measured));
    return this;
  }

  /** Writes tables of medians, with quartiles in brackets. A table with one row is transposed. */
  public static String markdown(List<Result> results) {
    Map<String, List<Result>> tables =
        results.stream().collect(groupingBy(Result::table, LinkedHashMap::new, toList()));
    StringBuilder text = new StringBuilder();
    tables.forEach(
        (title, rows) -> {
          Result first = rows.get(0);
          text.append("\n## ").append(title).append("\n\n");
          if (rows.size() == 1) {
            text.append("| %s | |\n|---|---|\n".formatted(first.subject));
            first.values.forEach(
                (column, value) -> text.append("| %s | %s |\n".formatted(column, cell(value))));
          } else {
            text.append("| | %s |\n".formatted(String.join(" | ", first.values.keySet())));
            text.append("|---".repeat(first.values.size() + 1)).append("|\n");
            rows.forEach(row -> text.append(row.line()));
          }
        });
    return text.toString();
  }

  /** Describes this row without its table. */
  public String summary() {
    return values.entrySet().stream()
        .map(value -> value.getKey() + " " + cell(value.getValue()))
        .collect(joining("; ", table + ": " + subject + ": ", ""));
  }

  private String line() {
    return "| %s | %s |\n"
        .formatted(subject, values.values().stream().map(Result::cell).collect(joining(" | ")));
  }

  private static String cell(Spread value) {
    return value.n() == 1
        ? number(value.median())
        : "%s (%s-%s)"
            .formatted(
                number(value.median()),
                number(value.lowerQuartile()),
                number(value.upperQuartile()));
  }

  /** Formats a number with four significant digits. A large number keeps all its integer digits. */
  private static String number(double value) {
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    return Math.abs(value) >= 1_000
        ? Long.toString(Math.round(value))
        : new BigDecimal(value).round(new MathContext(4)).stripTrailingZeros().toPlainString();
  }
}
