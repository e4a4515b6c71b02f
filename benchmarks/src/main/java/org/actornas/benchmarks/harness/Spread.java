package org.actornas.benchmarks.harness;

import org.hipparchus.stat.descriptive.rank.Percentile;
import org.hipparchus.stat.descriptive.rank.Percentile.EstimationType;

/**
 * A summary of repeated measurements.
 *
 * @param n the number of measurements
 */
public record Spread(double median, double lowerQuartile, double upperQuartile, int n) {

  /** Summarises at least one measurement. Quantiles are interpolated linearly. */
  public static Spread of(double... values) {
    if (values.length == 0) {
      throw new IllegalArgumentException("There is no measurement to summarise.");
    }
    Percentile percentile = new Percentile().withEstimationType(EstimationType.R_7);
    percentile.setData(values);
    return new Spread(
        percentile.evaluate(50), percentile.evaluate(25), percentile.evaluate(75), values.length);
  }
}
