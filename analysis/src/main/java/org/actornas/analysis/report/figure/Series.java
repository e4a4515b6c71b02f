package org.actornas.analysis.report.figure;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingDouble;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A series of points in a figure.
 *
 * @param label identifies the series in the CSV file
 * @param name stands in the legend
 * @param listed whether the legend shows the series
 * @param points the points, sorted by x unless the form is {@link Form#POINTS}
 */
public record Series(
    @JsonIgnore String label,
    String name,
    Look look,
    Form form,
    boolean listed,
    List<Point> points) {

  public Series(String label, Look look, Form form, boolean listed, List<Point> points) {
    this(label, label, look, form, listed, points);
  }

  /** How the points are joined. */
  public enum Form {
    /**
     * Straight lines join the points. A band shows the range from {@code low} to {@code high}, if
     * any.
     */
    LINE,
    /** The points are the outline of a histogram: y is constant up to the x of the next point. */
    STEPS,
    /** The points are not joined. */
    POINTS
  }

  /**
   * A point.
   *
   * @param y a finite value
   * @param low the lower end of the band; equal to y if there is no band
   * @param high the upper end of the band; equal to y if there is no band
   * @param note a text that is shown with the point; may be empty
   */
  public record Point(double x, double y, double low, double high, String note) {

    public static Point at(double x, double y) {
      return at(x, y, "");
    }

    public static Point at(double x, double y, String note) {
      return new Point(x, y, y, y, note);
    }

    /**
     * The coordinates to embed in the page. Floats are precise enough for a chart and keep the page
     * small.
     */
    @JsonValue
    List<Object> inPage() {
      if (low < high) {
        return List.of((float) x, (float) y, (float) low, (float) high);
      }
      return note.isEmpty() ? List.of((float) x, (float) y) : List.of((float) x, (float) y, note);
    }
  }

  /**
   * Creates a line with a band. At each x, the line shows the mean y value. The band extends from
   * the lowest to the highest y value. Points that are not finite are left out.
   */
  public static Series mean(String label, Look look, Stream<Point> points) {
    Map<Double, DoubleSummaryStatistics> byX =
        points
            .filter(point -> Double.isFinite(point.y()))
            .collect(groupingBy(Point::x, TreeMap::new, summarizingDouble(Point::y)));
    List<Point> line =
        byX.entrySet().stream()
            .map(
                entry -> {
                  DoubleSummaryStatistics y = entry.getValue();
                  return new Point(entry.getKey(), y.getAverage(), y.getMin(), y.getMax(), "");
                })
            .toList();
    return new Series(label, look, Form.LINE, true, line);
  }

  public Series named(String plain) {
    return new Series(label, plain, look, form, listed, points);
  }

  public Series unlisted() {
    return new Series(label, name, look, form, false, points);
  }

  public Series withoutBand() {
    return new Series(
        label,
        name,
        look,
        form,
        listed,
        points.stream().map(point -> Point.at(point.x(), point.y(), point.note())).toList());
  }

  Series only(Predicate<Point> wanted) {
    return new Series(label, name, look, form, listed, points.stream().filter(wanted).toList());
  }

  boolean hasBand() {
    return points.stream().anyMatch(point -> point.low() < point.high());
  }
}
