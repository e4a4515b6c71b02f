package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * An axis of a figure.
 *
 * @param title the title, including the unit
 * @param categories the labels at positions 0, 1 and so on; empty for a numeric axis
 * @param logarithmic whether to use a logarithmic scale when the values span at least one order of
 *     magnitude
 * @param covered the numbers that the axis always includes, so that readers can compare figures
 *     with different values
 */
public record Axis(
    String title,
    List<String> categories,
    @JsonIgnore boolean logarithmic,
    @JsonIgnore List<Double> covered) {

  public static Axis linear(String title) {
    return new Axis(title, List.of(), false, List.of());
  }

  public static Axis logarithmic(String title) {
    return new Axis(title, List.of(), true, List.of());
  }

  public static Axis of(String title, List<String> categories) {
    return new Axis(title, categories, false, List.of());
  }

  /** Returns a copy of this axis that extends at least from {@code from} to {@code to}. */
  public Axis covering(double from, double to) {
    return new Axis(title, categories, logarithmic, List.of(from, to));
  }

  Scale scale(DoubleStream values) {
    if (!categories.isEmpty()) {
      return new Scale(-0.5, categories.size() - 0.5, 1, false);
    }
    return Scale.of(
        DoubleStream.concat(values, covered.stream().mapToDouble(Double::doubleValue)),
        logarithmic);
  }

  String text(double position) {
    return categories.isEmpty() ? Csv.number(position) : categories.get((int) position);
  }

  Plot.Labels labels(Scale scale) {
    return new Plot.Labels(
        title,
        categories.isEmpty()
            ? scale.ticks()
            : IntStream.range(0, categories.size())
                .mapToObj(i -> new Plot.Tick(scale.share(i), categories.get(i)))
                .toList());
  }
}
