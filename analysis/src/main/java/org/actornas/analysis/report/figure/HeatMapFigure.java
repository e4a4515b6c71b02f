package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.awt.Color;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.knowm.xchart.HeatMapChart;
import org.knowm.xchart.HeatMapChartBuilder;
import org.knowm.xchart.style.HeatMapStyler;
import org.knowm.xchart.style.Styler.LegendLayout;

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

  private static final int SIDE = 800; // pixels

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
  public byte[] png() throws IOException {
    HeatMapChart chart =
        new HeatMapChartBuilder()
            .width(SIDE)
            .height(SIDE)
            .title(title)
            .xAxisTitle(columns)
            .yAxisTitle(rows)
            .build();
    HeatMapStyler styler = chart.getStyler();
    Pictures.style(styler);
    styler.setPlotContentSize(1);
    styler.setLegendLayout(LegendLayout.Horizontal);
    styler.setShowValue(false);
    styler.setDrawBorder(false);
    styler.setMin(-limit);
    styler.setMax(limit);
    styler.setRangeColors(COLOURS.stream().map(Color::decode).toArray(Color[]::new));
    styler.setGradientColorColumnWeight(24);
    styler.setGradientColorColumnHeight(400);
    styler.setHeatMapDecimalValueFormatter(value -> String.format(Locale.ROOT, "%.2f", value));
    styler.setXAxisMaxLabelCount(6);
    int height = values.length;
    List<Number[]> cells = new ArrayList<>();
    for (int column = 0; column < values[0].length; column++) {
      for (int row = 0; row < height; row++) {
        double shown = Math.max(-limit, Math.min(limit, values[height - 1 - row][column]));
        cells.add(new Number[] {column, row, shown});
      }
    }
    chart.addSeries(
        "values",
        IntStream.rangeClosed(1, values[0].length).boxed().toList(),
        IntStream.range(0, height).map(i -> height - i).boxed().toList(),
        cells);
    return Pictures.png(chart);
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
