package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.measure.Histogram.Series;
import org.junit.jupiter.api.Test;

class HistogramTest {

  @Test
  void a_wide_range_has_logarithmic_bins() {
    Histogram histogram = histogram(new double[] {100, 500, 1000}, new double[] {90, 91});
    double factor = histogram.edges().get(1) / histogram.edges().get(0);

    assertThat(factor).isGreaterThan(1.01);
    assertThat(histogram.edges().get(40) / histogram.edges().get(39))
        .isCloseTo(factor, within(1e-9));
  }

  @Test
  void a_narrow_range_has_linear_bins_that_all_series_share() {
    Histogram histogram = histogram(new double[] {100, 140}, new double[] {100, 120});

    assertThat(histogram.edges()).hasSize(41).startsWith(100.0, 101.0).endsWith(140.0);
    assertThat(histogram.series().get(0).counts()).startsWith(1).endsWith(1);
    assertThat(histogram.series().get(1).counts().get(20)).isEqualTo(1);
  }

  @Test
  void outliers_and_values_that_are_not_finite_are_counted_as_beyond() {
    double[] tail = IntStream.range(0, 200).mapToDouble(i -> 100 + i).toArray();
    tail[199] = 1e9;
    double[] broken = {Double.NaN, Double.POSITIVE_INFINITY, 100};
    Histogram histogram = histogram(tail, broken);
    Series first = histogram.series().get(0);

    assertThat(histogram.edges().get(40)).isLessThan(301);
    assertThat(first.beyond()).isEqualTo(1);
    assertThat(first.counts().stream().mapToInt(Integer::intValue).sum() + first.beyond())
        .isEqualTo(200);
    assertThat(histogram.series().get(1).beyond()).isEqualTo(2);
  }

  @Test
  void equal_values_have_a_bin_and_no_values_have_no_histogram() {
    assertThat(histogram(new double[] {5, 5}, new double[] {}).series().get(0).counts().get(0))
        .isEqualTo(2);
    assertThat(Histogram.of(MadeUpRun.TERMS, Map.of("broken", new double[] {Double.NaN})))
        .isEmpty();
  }

  private static Histogram histogram(double[] random, double[] trained) {
    Map<String, double[]> values = new LinkedHashMap<>();
    values.put("random", random);
    values.put("trained", trained);
    return Histogram.of(MadeUpRun.TERMS, values).orElseThrow();
  }
}
