package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.awt.Color;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntBinaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A heat map of a matrix, from blue (negative) through white (zero) to red (positive).
 *
 * @param columns the title of the columns
 * @param rows the title of the rows
 * @param values a non-empty matrix, indexed by row and then by column. Callers must not change the
 *     array
 * @param limit the bound of the colour scale, which runs from {@code -limit} (darkest blue) to
 *     {@code limit} (darkest red). Readers can compare the colours of figures with the same limit
 */
@SuppressWarnings("ArrayRecordComponent")
public record HeatMapFigure(
    String name,
    String title,
    String alternative,
    String columns,
    String rows,
    @JsonIgnore double[][] values,
    double limit)
    implements Figure {
  /** ColorBrewer's diverging scale, which is safe for colour-blind readers. */
  private static final List<String> COLOURS =
      List.of(
          "#053061", "#2166ac", "#4393c3", "#92c5de", "#d1e5f0", "#f7f7f7", "#fddbc7", "#f4a582",
          "#d6604d", "#b2182b", "#67001f");

  private static final List<Color> STOPS = COLOURS.stream().map(Color::decode).toList();
  private static final int WIDTH = 800;
  private static final int DATA_HEIGHT = 580;

  @JsonProperty
  List<String> colours() {
    return COLOURS;
  }

  /**
   * The values to embed in the page. They are rounded to four decimals, which keeps the page small.
   * Smaller differences would be invisible anyway.
   */
  @JsonProperty
  double[][] matrix() {
    return Arrays.stream(values)
        .map(row -> Arrays.stream(row).map(value -> Math.rint(value * 1e4) / 1e4).toArray())
        .toArray(double[][]::new);
  }

  @Override
  public Drawing drawing() {
    List<Plot.Tick> downwards =
        ticks(values.length).stream()
            .map(tick -> new Plot.Tick(1 - tick.share(), tick.label()))
            .toList();
    Plot plot =
        new Plot(
            title,
            WIDTH,
            DATA_HEIGHT,
            new Plot.Labels(columns, ticks(values[0].length)),
            new Plot.Labels(rows, downwards));
    paint(
        plot,
        values,
        new Rectangle2D.Double(plot.x(0), plot.y(1), plot.x(1) - plot.x(0), DATA_HEIGHT));
    double[][] key = {IntStream.rangeClosed(-50, 50).mapToDouble(i -> limit * i / 50).toArray()};
    paint(
        plot,
        key,
        new Rectangle2D.Double(plot.x(0.2), plot.extend(24), plot.x(0.8) - plot.x(0.2), 20));
    double y = plot.extend(Plot.LINE_HEIGHT) + Plot.LINE_HEIGHT / 2.0;
    for (int sign = -1; sign <= 1; sign++) {
      plot.label(Scale.label(sign * limit), plot.x(0.5 + 0.3 * sign), y, Drawing.Anchor.MIDDLE);
    }
    return plot.drawing();
  }

  /** The round numbers among the positions 1 to {@code count}. */
  private static List<Plot.Tick> ticks(int count) {
    return new Scale(0.5, count + 0.5, step(count), false).ticks();
  }

  private static double step(int count) {
    return Scale.of(DoubleStream.of(0, count), false).step();
  }

  /** The distances between the ticks of the columns, and of the rows. */
  @JsonProperty
  List<Double> steps() {
    return List.of(step(values[0].length), step(values.length));
  }

  private void paint(Plot plot, double[][] matrix, Rectangle2D box) {
    double width = box.getWidth() / matrix[0].length;
    double height = box.getHeight() / matrix.length;
    for (int row = 0; row < matrix.length; row++) {
      for (int column = 0; column < matrix[row].length; column++) {
        // a cell reaches under the next ones, because viewers show a seam where shapes only touch
        Rectangle2D cell =
            new Rectangle2D.Double(
                box.getX() + column * width, box.getY() + row * height, width + 2, height + 2);
        plot.add(new Drawing.Area(cell.createIntersection(box), colour(matrix[row][column])));
      }
    }
  }

  private Color colour(double value) {
    if (Double.isNaN(value)) {
      return Color.GRAY;
    }
    double place = (Math.max(-1, Math.min(1, value / limit)) + 1) / 2 * (STOPS.size() - 1);
    Color below = STOPS.get((int) place);
    Color above = STOPS.get((int) Math.ceil(place));
    IntBinaryOperator mix = (from, to) -> (int) Math.round(from + (place % 1) * (to - from));
    return new Color(
        mix.applyAsInt(below.getRed(), above.getRed()),
        mix.applyAsInt(below.getGreen(), above.getGreen()),
        mix.applyAsInt(below.getBlue(), above.getBlue()));
  }

  @Override
  public String csv() {
    List<List<String>> lines = new ArrayList<>();
    lines.add(line(rows, IntStream.rangeClosed(1, values[0].length).mapToObj(Integer::toString)));
    for (int row = 0; row < values.length; row++) {
      lines.add(line(Integer.toString(row + 1), Arrays.stream(values[row]).mapToObj(Csv::number)));
    }
    return Csv.text(lines);
  }

  private static List<String> line(String head, Stream<String> values) {
    return Stream.concat(Stream.of(head), values).toList();
  }
}
