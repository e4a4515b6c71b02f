package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.awt.Color;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.actornas.analysis.report.figure.Series.Point;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.XYSeries;
import org.knowm.xchart.XYSeries.XYSeriesRenderStyle;
import org.knowm.xchart.style.XYStyler;
import org.knowm.xchart.style.lines.SeriesLines;
import org.knowm.xchart.style.markers.Marker;
import org.knowm.xchart.style.markers.SeriesMarkers;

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
  private static final int WIDTH = 1000;
  private static final int HEIGHT = 600;
  private static final int LEGEND_LINE = 30;

  /**
   * The approximate lengths of the two axes in a picture. They determine how many ticks XChart
   * draws.
   */
  private static final int X_LENGTH = 850;

  private static final int Y_LENGTH = 420;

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
  public byte[] png() throws IOException {
    int listed = (int) series.stream().filter(Series::listed).count();
    XYChart chart =
        new XYChartBuilder()
            .width(WIDTH)
            .height(HEIGHT + LEGEND_LINE * listed)
            .title(title)
            .xAxisTitle(x.title())
            .yAxisTitle(y.title())
            .build();
    XYStyler styler = chart.getStyler();
    Pictures.style(styler);
    styler.setLegendVisible(listed > 0);
    Scale vertical = yScale();
    styler.setYAxisLogarithmic(vertical.logarithmic());
    styler.setYAxisMin(vertical.min());
    styler.setYAxisMax(vertical.max());
    styler.setYAxisTickMarkSpacingHint((int) (Y_LENGTH * vertical.stepShare()));
    styler.setYAxisTickLabelsFormattingFunction(value -> tick(vertical, value));
    styler.setPlotGridHorizontalLinesVisible(vertical.decadesPerLabel() == 1);
    List<String> names = x.categories();
    if (names.isEmpty()) {
      Scale horizontal = xScale();
      styler.setXAxisLogarithmic(horizontal.logarithmic());
      styler.setXAxisMin(horizontal.min());
      styler.setXAxisMax(horizontal.max());
      styler.setXAxisTickMarkSpacingHint((int) (X_LENGTH * horizontal.stepShare()));
      styler.setXAxisTickLabelsFormattingFunction(value -> tick(horizontal, value));
    } else {
      styler.setXAxisMaxLabelCount(names.size());
      styler.setXAxisTickLabelsFormattingFunction(
          position ->
              position == Math.rint(position) && position >= 0 && position < names.size()
                  ? names.get(position.intValue())
                  : "");
    }
    series.forEach(one -> add(chart, one));
    return Pictures.png(chart);
  }

  /**
   * Formats a tick's label: eight significant digits without trailing zeros, and scientific
   * notation for a million or more. Returns an empty string if the tick has no label.
   */
  private static String tick(Scale scale, double value) {
    if (scale.decadesPerLabel() > 1
        && Math.round(Math.log10(value)) % scale.decadesPerLabel() != 0) {
      return "";
    }
    return Math.abs(value) < 1e6
        ? new BigDecimal(value).round(new MathContext(8)).stripTrailingZeros().toPlainString()
        : String.format(Locale.ROOT, "%.2e", value).replaceFirst("\\.?0*e\\+0?", "e+");
  }

  private static void add(XYChart chart, Series series) {
    Look look = series.look();
    List<Point> points = series.points();
    switch (series.form()) {
      case LINE -> {
        if (series.hasBand()) {
          Stream<Point> high = points.stream().map(point -> Point.at(point.x(), point.high()));
          Stream<Point> low =
              Stream.iterate(points.size() - 1, i -> i >= 0, i -> i - 1)
                  .map(points::get)
                  .map(point -> Point.at(point.x(), point.low()));
          area(
              chart, series.label() + " band", Stream.concat(high, low).toList(), look.color(0.18));
        }
        line(chart, series, points);
      }
      case STEPS -> {
        List<Point> outline = corners(points);
        area(chart, series.label() + " area", outline, look.color(0.22));
        line(chart, series, outline);
      }
      case POINTS -> {
        XYSeries drawn = add(chart, series.label(), points, XYSeriesRenderStyle.Scatter);
        drawn.setMarker(marker(look));
        drawn.setMarkerColor(look.color(0.8));
      }
    }
  }

  /** The corners of a histogram's outline, which starts and ends at zero. */
  private static List<Point> corners(List<Point> points) {
    List<Point> corners = new ArrayList<>();
    double before = 0;
    for (Point point : points) {
      corners.add(Point.at(point.x(), before));
      corners.add(point);
      before = point.y();
    }
    return corners;
  }

  private static void area(XYChart chart, String label, List<Point> outline, Color fill) {
    XYSeries drawn = add(chart, label, outline, XYSeriesRenderStyle.PolygonArea);
    drawn.setFillColor(fill);
    drawn.setLineColor(new Color(0, true));
    drawn.setLineStyle(SeriesLines.NONE);
    drawn.setMarker(SeriesMarkers.NONE);
    drawn.setShowInLegend(false);
  }

  private static void line(XYChart chart, Series series, List<Point> points) {
    Look look = series.look();
    XYSeries drawn = add(chart, series.label(), points, XYSeriesRenderStyle.Line);
    drawn.setLineColor(look.color(look.opacity()));
    drawn.setLineStyle(look.dashed() ? SeriesLines.DASH_DASH : SeriesLines.SOLID);
    drawn.setLineWidth((float) (1.5 * look.width()));
    drawn.setMarker(points.size() == 1 ? marker(look) : SeriesMarkers.NONE);
    drawn.setMarkerColor(look.color(1));
    drawn.setShowInLegend(series.listed());
  }

  private static Marker marker(Look look) {
    return switch (look.marker()) {
      case CIRCLE -> SeriesMarkers.CIRCLE;
      case TRIANGLE -> SeriesMarkers.TRIANGLE_UP;
      case SQUARE -> SeriesMarkers.SQUARE;
      case DIAMOND -> SeriesMarkers.DIAMOND;
    };
  }

  private static XYSeries add(
      XYChart chart, String label, List<Point> points, XYSeriesRenderStyle style) {
    XYSeries series =
        chart.addSeries(
            label,
            points.stream().mapToDouble(Point::x).toArray(),
            points.stream().mapToDouble(Point::y).toArray());
    series.setXYSeriesRenderStyle(style);
    return series;
  }
}
