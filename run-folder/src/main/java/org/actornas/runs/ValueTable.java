package org.actornas.runs;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Ranking;

/**
 * The values of the objective that a {@link Summary} shows.
 *
 * @param rows the rows; those whose value is NaN are not shown
 * @param notes sentences below the rows
 */
public record ValueTable(String title, List<Row> rows, List<String> notes) {
  /**
   * A row of the table.
   *
   * @param remark the text after the value; may be empty
   */
  public record Row(String name, double value, String remark) {}

  /** The table of any problem: the best value with the other numbers of its trial, and the mean. */
  static ValueTable of(Summary summary) {
    String name = summary.objective().name();
    List<Row> rows = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (Ranking.Entry best : summary.result().ranking().best(1)) {
      String numbers =
          best.report().numbers().stream()
              .filter(number -> !number.name().equals(name))
              .map(number -> number.name() + " " + NumberText.fourDigits(number.value()))
              .collect(Collectors.joining(", "));
      rows.add(
          new Row(
              summary.result().missesConstraints() ? "closest" : "best",
              summary.bestValue(),
              numbers));
      rows.addAll(averages(summary, "distinct"));
      RunDiagnostics.mean(summary.result()).ifPresent(notes::add);
    }
    long stopped = summary.result().stopped();
    if (stopped > 0) {
      notes.add(
          "%d of %d trials were stopped early. They rank below the complete ones, and the mean leaves them out."
              .formatted(stopped, summary.samples().scored()));
    }
    if (summary.result().isExhausted()) {
      notes.add(RunDiagnostics.EXHAUSTED);
    }
    boolean isFinal = summary.result().candidates().findAny().isPresent();
    return new ValueTable(
        SearchTerms.capitalized(name) + (isFinal ? " of the final candidates" : ""), rows, notes);
  }

  /**
   * The row of the mean, and for final candidates also that of the median.
   *
   * @param distinct the word after the number of distinct candidates
   */
  public static List<Row> averages(Summary summary, String distinct) {
    Summary.Samples samples = summary.samples();
    Summary.Values values = samples.values();
    String mean = "mean of " + samples.averaged();
    String range =
        summary.objective().text(values.min()) + " to " + summary.objective().text(values.max());
    if (samples.planned() == 0) {
      return List.of(new Row(mean, values.mean(), range));
    }
    if (samples.distinct() == 1 && samples.scored() > 1) {
      return List.of(); // copies of the best
    }
    String among =
        samples.scored() < samples.planned()
            ? "of " + samples.planned()
            : samples.averaged() < samples.scored() ? distinct : "sampled";
    return List.of(
        new Row(mean + " " + among, values.mean(), range), new Row("median", values.median(), ""));
  }
}
