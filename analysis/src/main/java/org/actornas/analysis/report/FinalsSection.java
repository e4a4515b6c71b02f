package org.actornas.analysis.report;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.analysis.report.figure.Axis;
import org.actornas.analysis.report.figure.Figure;
import org.actornas.analysis.report.figure.Look;
import org.actornas.analysis.report.figure.Series;
import org.actornas.analysis.report.figure.XyFigure;

/** Shows what the finals of a run chose, and all their models. */
final class FinalsSection {
  private FinalsSection() {}

  static Section of(String run, FinalsTable finals) {
    return new Section(
        "finals",
        FinalsTable.TITLE,
        List.of(
            new Section.Paragraph(finals.chosen()),
            new Section.Table("finals", finals.caption(), finals.head(), finals.rows()),
            Section.Gallery.of(
                "",
                "Each point is a trained model of run %s%s."
                    .formatted(
                        run,
                        finals.charts().stream().allMatch(FinalsSection::areAllTrained)
                            ? ""
                            : ", after the same short training"),
                figures("finals", finals.charts()),
                "No model has an early result.")));
  }

  static List<Figure> figures(String name, List<FinalsTable.Chart> charts) {
    return IntStream.range(0, charts.size())
        .mapToObj(i -> figure(name + "-" + (i + 1), charts.get(i)))
        .toList();
  }

  private static boolean areAllTrained(FinalsTable.Chart chart) {
    return chart.groups().stream().allMatch(FinalsTable.Group::chosen);
  }

  private static Figure figure(String name, FinalsTable.Chart chart) {
    return new XyFigure(
        name,
        chart.title(),
        "Scatter plot of %s against %s, a point for each model.".formatted(chart.y(), chart.x()),
        Axis.linear(chart.x()),
        areAllTrained(chart) ? Axis.linear(chart.y()) : Axis.logarithmic(chart.y()),
        chart.groups().stream().map(FinalsSection::series).toList());
  }

  private static Series series(FinalsTable.Group group) {
    String colour = group.yardstick() ? "#d55e00" : "#0072b2";
    return new Series(
        group.name(),
        Look.solid(
            group.chosen() ? colour : "#6b6b6b",
            group.yardstick() ? Look.Marker.TRIANGLE : Look.Marker.CIRCLE),
        Series.Form.POINTS,
        true,
        group.dots().stream().map(dot -> Series.Point.at(dot.x(), dot.y(), dot.label())).toList());
  }
}
