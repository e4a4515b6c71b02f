package org.actornas.analysis.report;

import java.util.List;
import org.actornas.analysis.evidence.Retrained;
import org.actornas.analysis.measure.Correlation;
import org.actornas.analysis.measure.RunFindings;
import org.actornas.analysis.report.Section.Absent;
import org.actornas.analysis.report.Section.Gallery;
import org.actornas.analysis.report.Section.Part;
import org.actornas.analysis.report.Section.Table;
import org.actornas.analysis.report.Study.Group;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.Series.Form;
import org.actornas.analysis.report.figure.Series.Point;
import org.actornas.analysis.report.figure.XyFigure;

/**
 * Compares the ranking of cells under shared weights with their ranking after training from
 * scratch.
 */
final class RankingSection {
  private RankingSection() {}

  static Section of(Study study) {
    List<Series> series =
        study.groups().stream()
            .map(RankingSection::points)
            .filter(points -> !points.points().isEmpty())
            .toList();
    List<Part> parts =
        series.isEmpty()
            ? List.of(
                new Absent(
                    "Only the best cell was trained from scratch, if any, so the report cannot show whether shared weights rank cells correctly. Run `nas study`, which trains some cells of each strategy on a short equal budget."))
            : List.of(figure(series), table(study));
    return new Section("ranking", "Do shared weights rank cells correctly?", parts);
  }

  private static Gallery figure(List<Series> series) {
    return new Gallery(
        "",
        "Each point is a cell. The horizontal axis shows its validation perplexity under the shared weights of its search. The vertical axis shows its perplexity after training from scratch on a short equal budget. If shared weights rank cells correctly, the points of a search rise from left to right. Cells that diverged have no point and rank last. Hover over a point to read the cell.",
        List.of(
            new XyFigure(
                "ranking",
                "Shared weights against training from scratch",
                "Scatter plot of perplexity from scratch over perplexity under shared weights, a point for each retrained cell.",
                Axis.linear("perplexity under shared weights"),
                Axis.linear("perplexity from scratch"),
                series)));
  }

  private static Series points(Group group) {
    List<Point> points =
        group.runs().stream()
            .flatMap(run -> run.evidence().retrained().stream())
            .filter(
                cell ->
                    Double.isFinite(cell.sharedPerplexity()) && Double.isFinite(cell.perplexity()))
            .map(RankingSection::point)
            .toList();
    return new Series(group.label(), group.look(), Form.POINTS, true, points);
  }

  private static Point point(Retrained cell) {
    return Point.at(cell.sharedPerplexity(), cell.perplexity(), cell.architecture().toString());
  }

  private static Table table(Study study) {
    return new Table(
        "ranking-tau",
        "Kendall's τ-b of the two perplexities: 1 if both rank the cells alike, 0 if the rankings are unrelated, −1 if one is the reverse of the other. With few cells, only a large τ differs significantly from 0.",
        List.of("Run", "Seed", "Cells", "Kendall's τ", "p"),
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
