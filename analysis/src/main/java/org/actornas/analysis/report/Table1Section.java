package org.actornas.analysis.report;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ReportAdditions.Published;
import org.actornas.analysis.measure.Correlation;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Table;

/** Shows whether similar architectures have similar hidden states: the paper's Table 1. */
final class Table1Section {

  private Table1Section() {}

  static Section of(Study study) {
    Published published = study.first().additions().published("table1");
    Stream<List<String>> means =
        study.strategies().stream()
            .filter(group -> study.traced().anyMatch(group.runs()::contains))
            .map(group -> row(study, group.label(), column -> mean(group, column)));
    Table table1 =
        new Table(
            "table1",
            study.say(
                    "Spearman's rank correlation over all pairs of sampled {nouns}. It compares the distance (L2) of the controller's final hidden states with what the two {nouns} have in common, or with how much they differ. If the controller remembers its choices, correlations are clearly negative for common parts and positive for distances. They are blind to scale, so read them with the collapse index.")
                + (study.hasSeveralSeeds() ? " Mean ± standard deviation over seeds." : "")
                + study.untrainedCaption()
                + published.remark(),
            row(study, "Controller", column -> column),
            Stream.concat(means, published.rows().stream()).toList());
    Table runs =
        new Table(
            "table1-runs",
            study.say(
                    "Table 1 run by run, with the two-sided p-value of a Mantel permutation test in brackets. The usual p-value would be too small, because pairs share {nouns} and are not independent.")
                + study.untrainedCaption(),
            row(study, "Run", column -> column),
            study.traced().map(run -> row(study, run)).toList());
    return new Section(
        "table1",
        study.say("Table 1: do similar {nouns} have similar states?"),
        List.of(table1, runs));
  }

  private static String mean(ReportedStrategy group, String column) {
    return group.mean(run -> run.table1(column).coefficient(), PageNumbers::correlation);
  }

  private static List<String> row(Study study, RunFindings run) {
    String head = run.evidence().label() + ", seed " + run.evidence().seed();
    return row(study, head, column -> text(run.table1(column)));
  }

  private static List<String> row(Study study, String head, Function<String, String> ofColumn) {
    Set<String> columns = study.strategies().get(0).first().table1().keySet();
    return Stream.concat(Stream.of(head), columns.stream().map(ofColumn)).toList();
  }

  private static String text(Correlation correlation) {
    String rho = PageNumbers.correlation(correlation.coefficient());
    return correlation
        .undefined()
        .orElse("%s (%s)".formatted(rho, PageNumbers.probability(correlation.pValue())));
  }
}
