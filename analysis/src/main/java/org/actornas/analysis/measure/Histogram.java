package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.protocol.trial.Objective;
import org.hipparchus.stat.StatUtils;

/**
 * The paper's Figure 2: counts of candidates by their values. All series have the same bins.
 *
 * <p>The bins range from the lowest value to the highest value that is not an outlier. If low
 * values are better, a value is an outlier if it exceeds the upper quartile of its series by more
 * than three times the interquartile range. The bins are logarithmic if they span a factor of at
 * least {@value #WIDE}.
 *
 * @param edges the edges of the bins, ascending. A bin includes its lower edge
 */
public record Histogram(List<Double> edges, List<Series> series) {
  private static final int BINS = 40;
  private static final double WIDE = 10;

  /**
   * The counts of one series.
   *
   * @param counts the number of values in each bin
   * @param beyond the number of values that exceed the last edge or are not finite
   * @param finite a summary of the finite values; empty if there are none
   */
  public record Series(
      String label, List<Integer> counts, int beyond, Optional<Distribution> finite) {}

  /** Counts the values of each series; empty if no value is finite. */
  static Optional<Histogram> of(SearchTerms terms, Map<String, double[]> values) {
    List<double[]> finite =
        values.values().stream()
            .map(series -> Arrays.stream(series).filter(Double::isFinite).toArray())
            .filter(series -> series.length > 0)
            .toList();
    if (finite.isEmpty()) {
      return Optional.empty();
    }
    double low = finite.stream().mapToDouble(StatUtils::min).min().orElseThrow();
    ToDoubleFunction<double[]> highest =
        terms.objective().goal() == Objective.Goal.MIN ? Histogram::highestUsual : StatUtils::max;
    double usual = finite.stream().mapToDouble(highest).max().orElseThrow();
    boolean logarithmic = low > 0 && usual >= WIDE * low;
    double high = usual > low ? usual : low + 1;
    double[] edges =
        IntStream.rangeClosed(0, BINS)
            .mapToDouble(
                i ->
                    logarithmic
                        ? low * Math.pow(high / low, (double) i / BINS)
                        : low + (high - low) * i / BINS)
            .toArray();
    edges[BINS] = high; // the computed last edge may be off by a rounding error
    return Optional.of(
        new Histogram(
            Arrays.stream(edges).boxed().toList(),
            values.entrySet().stream()
                .map(entry -> count(terms, entry.getKey(), entry.getValue(), edges))
                .toList()));
  }

  /** The highest value that is not an outlier. */
  private static double highestUsual(double[] values) {
    double upper = StatUtils.percentile(values, 75);
    double fence = upper + 3 * (upper - StatUtils.percentile(values, 25));
    return Arrays.stream(values).filter(value -> value <= fence).max().orElse(upper);
  }

  private static Series count(SearchTerms terms, String label, double[] values, double[] edges) {
    int[] counts = new int[BINS];
    int beyond = 0;
    for (double value : values) {
      if (value <= edges[BINS]) {
        int found = Arrays.binarySearch(edges, value);
        int bin = found >= 0 ? found : -found - 2;
        counts[Math.min(Math.max(bin, 0), BINS - 1)]++;
      } else { // the value is beyond the last edge or is NaN
        beyond++;
      }
    }
    return new Series(
        label, Arrays.stream(counts).boxed().toList(), beyond, Distribution.of(terms, values));
  }
}
