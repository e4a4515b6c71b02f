package org.actornas.analysis.report;

import java.util.List;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.Correlation;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Form;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;
import org.actornas.protocol.trial.Trial;

/**
 * Compares the ranking of candidates under shared weights with their ranking after training from
 * scratch.
 */
final class RankingSection {
  private RankingSection() {}

  static Section of(Study study) {
    List<Series> series =
        study.strategies().stream()
            .map(RankingSection::points)
            .filter(points -> !points.points().isEmpty())
            .toList();
    List<Part> parts =
        series.isEmpty()
            ? List.of(
                new Absent(
                    study.say(
                        "Only the best {noun} was retrained, if any, so the report cannot show whether shared weights rank {nouns} correctly. Run `nas study`, which trains some {nouns} of each strategy on a short equal budget.")))
            : List.of(figure(study, series), tests(study));
    return new Section("ranking", study.say("Do shared weights rank {nouns} correctly?"), parts);
  }

  private static Gallery figure(Study study, List<Series> series) {
    return new Gallery(
        "",
        study.say(
            "Each point is {a noun}. The horizontal axis shows its validation {objective} under the shared weights of its search. The vertical axis shows its {objective} after {training} on a short equal budget. If shared weights rank {nouns} correctly, the points of a search rise from left to right. {Nouns} that diverged have no point and rank last. Hover over a point to read the {noun}."),
        List.of(
            new XyFigure(
                "ranking",
                study.say("Shared weights against {training}"),
                study.say(
                    "Scatter plot of {objective} after {training} over {objective} under shared weights, a point for each retrained {noun}."),
                Axis.linear(study.say("{objective} under shared weights")),
                Axis.linear(study.say("{objective} after {training}")),
                series)));
  }

  private static Series points(ReportedStrategy group) {
    List<Point> points =
        group.runs().stream()
            .map(RunFindings::evidence)
            .flatMap(run -> run.retrained().stream().map(trial -> point(run, trial)))
            .filter(point -> Double.isFinite(point.x()) && Double.isFinite(point.y()))
            .toList();
    return new Series(group.label(), group.plainLabel(), group.look(), Form.POINTS, true, points);
  }

  private static Point point(RunEvidence run, Trial retrained) {
    return Point.at(
        run.sharedValue(retrained), run.value(retrained), run.note(retrained.architecture()));
  }

  private static Part tests(Study study) {
    return study.runs().anyMatch(run -> run.ranking().n() >= 3)
        ? table(study)
        : new Section.TableLink(
            study.say(
                "No run has retrained three {nouns}, so no ranking can be tested. The key study.retrained-cells sets their number in a study."),
            table(study));
  }

  private static Table table(Study study) {
    return new Table(
        "ranking-tau",
        study.say(
            "Kendall's τ-b of the two {objectives}: 1 if both rank the {nouns} alike, 0 if the rankings are unrelated, −1 if one is the reverse of the other. With few {nouns}, only a large τ differs significantly from 0."),
        List.of("Run", "Seed", study.say("{Nouns}"), "Kendall's τ", "p"),
        study.runs().map(RankingSection::row).toList());
  }

  private static List<String> row(RunFindings run) {
    Correlation ranking = run.ranking();
    return List.of(
        run.evidence().label(),
        Long.toString(run.evidence().seed()),
        Integer.toString(ranking.n()),
        ranking.undefined().orElse(PageNumbers.correlation(ranking.coefficient())),
        PageNumbers.probability(ranking.pValue()));
  }
}
