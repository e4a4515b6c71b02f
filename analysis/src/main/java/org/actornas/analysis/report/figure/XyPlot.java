package org.actornas.analysis.report.figure;

import java.awt.Shape;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.util.ArrayList;
import java.util.List;
import org.actornas.analysis.report.figure.Drawing.Anchor;
import org.actornas.analysis.report.figure.Drawing.Area;
import org.actornas.analysis.report.figure.Drawing.Line;
import org.actornas.analysis.report.figure.Series.Form;
import org.actornas.analysis.report.figure.Series.Point;

/** Draws the series of an {@link XyFigure}, with their legend below them. */
final class XyPlot {
  private static final int WIDTH = 1000;
  private static final int DATA_HEIGHT = 460;
  private static final int SAMPLE_WIDTH = 56;
  private static final int GAP = 10;

  /** A line with more points has only a few markers. */
  private static final int MOST_MARKERS = 30;

  private static final int FEW_MARKERS = 5;

  private final Scale horizontal;
  private final Scale vertical;
  private final Plot plot;

  private XyPlot(XyFigure figure) {
    horizontal = figure.xScale();
    vertical = figure.yScale();
    plot =
        new Plot(
            figure.title(),
            WIDTH,
            DATA_HEIGHT,
            figure.x().labels(horizontal),
            figure.y().labels(vertical));
  }

  static Drawing of(XyFigure figure) {
    XyPlot drawn = new XyPlot(figure);
    figure.series().stream().filter(Series::hasBand).forEach(drawn::band);
    for (int i = 0; i < figure.series().size(); i++) {
      drawn.series(figure.series().get(i), (double) i / figure.series().size());
    }
    drawn.legend(figure.series().stream().filter(Series::listed).toList());
    return drawn.plot.drawing();
  }

  private void band(Series series) {
    List<Point> outline = new ArrayList<>();
    series.points().forEach(point -> outline.add(Point.at(point.x(), point.high())));
    for (Point point : series.points()) {
      outline.add(series.points().size(), Point.at(point.x(), point.low()));
    }
    plot.add(new Area(path(outline), series.look().color(0.16)));
  }

  /** Draws a series. A shift from 0 to 1 keeps the markers of coinciding long lines apart. */
  private void series(Series series, double shift) {
    Shape path = path(series.form() == Form.STEPS ? corners(series.points()) : series.points());
    if (series.form() == Form.STEPS) {
      plot.add(new Area(path, series.look().color(0.22)));
    }
    line(series, path);
    List<Point> points = series.points();
    int stride =
        series.form() == Form.LINE && points.size() > MOST_MARKERS
            ? points.size() / FEW_MARKERS
            : 1;
    for (int i = (int) (shift * stride); i < points.size(); i += stride) {
      marker(series, x(points.get(i)), y(points.get(i)));
    }
  }

  private void line(Series series, Shape path) {
    Look look = series.look();
    if (series.form() != Form.POINTS) {
      plot.add(new Line(path, look.color(look.opacity()), 1.5 * look.width(), look.dashed()));
    }
  }

  /** Marks a point if it stands alone, or if that helps to tell lines apart without colour. */
  private void marker(Series series, double x, double y) {
    int points = series.points().size();
    if (series.form() == Form.POINTS || points == 1 || (series.listed() && points > 2)) {
      plot.add(new Area(series.look().marker().at(x, y), series.look().color(0.85)));
    }
  }

  /** Lists the series in as many columns as fit. */
  private void legend(List<Series> listed) {
    double room = plot.x(1) - plot.x(0);
    int indent = SAMPLE_WIDTH + GAP;
    double column =
        indent
            + 2 * GAP
            + Typeface.SLACK
                * listed.stream()
                    .mapToDouble(one -> Typeface.width(one.name(), Plot.FONT_SIZE))
                    .max()
                    .orElse(0);
    int columns = Math.max(1, (int) (room / column));
    double y = 0;
    for (int i = 0; i < listed.size(); i++) {
      Series series = listed.get(i);
      List<String> lines = Typeface.lines(series.name(), Plot.FONT_SIZE, room - indent);
      if (i % columns == 0) {
        y = plot.extend(Plot.LINE_HEIGHT * lines.size()) + Plot.LINE_HEIGHT / 2.0;
      }
      double x = plot.x(0) + (i % columns) * column;
      line(series, new Line2D.Double(x, y, x + SAMPLE_WIDTH, y));
      marker(series, x + SAMPLE_WIDTH / 2.0, y);
      for (int row = 0; row < lines.size(); row++) {
        plot.label(lines.get(row), x + indent, y + Plot.LINE_HEIGHT * row, Anchor.START);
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

  private Shape path(List<Point> points) {
    Path2D path = new Path2D.Double();
    path.moveTo(x(points.get(0)), y(points.get(0)));
    points.stream().skip(1).forEach(point -> path.lineTo(x(point), y(point)));
    return path;
  }

  private double x(Point point) {
    return plot.x(horizontal.share(point.x()));
  }

  private double y(Point point) {
    return plot.y(vertical.share(point.y()));
  }
}
