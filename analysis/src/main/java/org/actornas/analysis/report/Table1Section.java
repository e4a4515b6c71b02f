package org.actornas.analysis.report;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.measure.Correlation;
import org.actornas.analysis.measure.PairMeasure;
import org.actornas.analysis.report.Section.Table;

/** Shows whether similar cells have similar hidden states: the paper's Table 1. */
final class Table1Section {
  /**
   * Table 1 of Adam and Lorraine (arXiv 1904.00438), in the order of {@link PairMeasure}. Three of
   * the paper's values could not be assigned to a row and column with certainty. The table shows
   * question marks in their place.
   */
  private static final List<List<String>> PAPER =
      List.of(
          List.of("paper, PTB: random", "−0.090", "–", "−0.130", "–", "−0.064", "–", "+0.004"),
          List.of("paper, PTB: supervised", "−0.404", "–", "?", "–", "+0.100", "–", "+0.163"),
          List.of("paper, PTB: unsupervised", "?", "–", "?", "–", "−0.028", "–", "−0.001"));

  private Table1Section() {}

  static Section of(Study study) {
    Stream<List<String>> means =
        study.groups().stream()
            .map(
                group ->
                    row(
                        group.label(),
                        measure ->
                            group.mean(
                                run -> run.table1(measure).coefficient(),
                                PageNumbers::correlation)));
    Table table1 =
        new Table(
            "table1",
            "Spearman's rank correlation over all pairs of sampled cells. It compares the distance (L2) of the controller's final hidden states with what the two cells have in common, or with how much they differ. If the controller remembers its choices, correlations are clearly negative for common parts and positive for distances. They are blind to scale, so read them with the collapse index. "
                + (study.hasSeveralSeeds() ? "Mean ± standard deviation over seeds. " : "")
                + "The paper's cells marked ? hold −0.315, −0.160, −0.072 in an order that is not known. A dash marks a column that the paper does not have.",
            row("Controller", PairMeasure::title),
            Stream.concat(means, PAPER.stream()).toList());
    Table runs =
        new Table(
            "table1-runs",
            "Table 1 run by run, with the two-sided p-value of a Mantel permutation test in brackets. The usual p-value would be too small, because pairs share cells and are not independent.",
            row("Run", PairMeasure::title),
            study
                .runs()
                .map(
                    run ->
                        row(
                            run.evidence().label() + ", seed " + run.evidence().seed(),
                            measure -> text(run.table1(measure))))
                .toList());
    return new Section(
        "table1", "Table 1: do similar cells have similar states?", List.of(table1, runs));
  }

  private static List<String> row(String head, Function<PairMeasure, String> cell) {
    return Stream.concat(Stream.of(head), Stream.of(PairMeasure.values()).map(cell)).toList();
  }

  private static String text(Correlation correlation) {
    return correlation
        .undefined()
        .orElseGet(
            () ->
                "%s (%s)"
                    .formatted(
                        PageNumbers.correlation(correlation.coefficient()),
                        PageNumbers.probability(correlation.pValue())));
  }
}
