package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.actornas.analysis.report.figure.Series.Point;

/**
 * A figure with two axes. It shows lines with bands, histograms or points.
 *
 * @param series one or more series with distinct labels
 * @param tabulated the series of the CSV file, which may have more points than are drawn
 */
public record XyFigure(
    String name,
    String title,
    String alternative,
    Axis x,
    Axis y,
    List<Series> series,
    @JsonIgnore List<Series> tabulated)
    implements Figure {

  public XyFigure(
      String name, String title, String alternative, Axis x, Axis y, List<Series> series) {
    this(name, title, alternative, x, y, series, series);
  }

  /** Draws only some points, at least one. The title counts the others. */
  public XyFigure framing(Predicate<Point> inside) {
    long outside = points().filter(inside.negate()).count();
    List<Series> drawn =
        series.stream()
            .map(one -> one.only(inside))
            .filter(one -> !one.points().isEmpty())
            .toList();
    return outside == 0
        ? this
        : new XyFigure(
            name, "%s (%d outside)".formatted(title, outside), alternative, x, y, drawn, tabulated);
  }

  @JsonProperty
  Scale xScale() {
    return x.scale(points().mapToDouble(Point::x));
  }

  @JsonProperty
  Scale yScale() {
    return y.scale(points().flatMapToDouble(point -> DoubleStream.of(point.low(), point.high())));
  }

  private Stream<Point> points() {
    return series.stream().flatMap(one -> one.points().stream());
  }

  /** {@inheritDoc} The columns low, high and note are omitted if no point uses them. */
  @Override
  public String csv() {
    boolean bands = series.stream().anyMatch(Series::hasBand);
    boolean notes = points().anyMatch(point -> !point.note().isEmpty());
    List<List<String>> rows = new ArrayList<>();
    rows.add(row(bands, notes, "series", "x", "y", "low", "high", "note"));
    for (Series one : tabulated) {
      for (Point point : one.points()) {
        rows.add(
            row(
                bands,
                notes,
                one.label(),
                x.text(point.x()),
                Csv.number(point.y()),
                Csv.number(point.low()),
                Csv.number(point.high()),
                point.note()));
      }
    }
    return Csv.text(rows);
  }

  private static List<String> row(boolean bands, boolean notes, String... values) {
    List<String> all = List.of(values);
    List<String> row = new ArrayList<>(all.subList(0, 3));
    row.addAll(all.subList(3, bands ? 5 : 3));
    row.addAll(all.subList(5, notes ? 6 : 5));
    return row;
  }

  @Override
  public Drawing drawing() {
    return XyPlot.of(this);
  }
}
