package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.DoubleSummaryStatistics;
import java.util.stream.DoubleStream;

/**
 * The range and ticks of an axis, shared by the picture and the interactive chart.
 *
 * @param step the distance between two ticks. On a logarithmic scale, the ticks are the powers of
 *     10
 */
record Scale(double min, double max, double step, @JsonProperty boolean logarithmic) {
  private static final int TICKS = 5;
  private static final int MOST_LABELS = 10;

  /**
   * An axis is logarithmic only if the highest value is at least this many times the lowest one.
   */
  private static final double WIDE = 10;

  /**
   * Creates a scale that covers all values and has round numbers at its ends. If all values are
   * whole numbers, the ticks are whole numbers too.
   */
  static Scale of(DoubleStream values, boolean mayBeLogarithmic) {
    double[] all = values.toArray();
    DoubleSummaryStatistics range = DoubleStream.of(all).summaryStatistics();
    double low = range.getMin();
    double high = range.getMax();
    if (mayBeLogarithmic && low > 0 && high >= WIDE * low) {
      return new Scale(
          Math.pow(10, Math.floor(Math.log10(low))),
          Math.pow(10, Math.ceil(Math.log10(high))),
          1,
          true);
    }
    double span = high > low ? high - low : Math.abs(low);
    double step = span > 0 ? rounded(span / TICKS) : 1;
    if (DoubleStream.of(all).allMatch(value -> value == Math.rint(value))) {
      step = Math.max(1, step);
    }
    double min = Math.floor(low / step + 1e-9) * step;
    double max = Math.ceil(high / step - 1e-9) * step;
    return max > min
        ? new Scale(min, max, step, false)
        : new Scale(min - step, max + step, step, false);
  }

  /** Rounds up to 1, 2 or 5 times a power of 10. */
  private static double rounded(double step) {
    double power = Math.pow(10, Math.floor(Math.log10(step)));
    double digit = step / power - 1e-9;
    return power * (digit <= 1 ? 1 : digit <= 2 ? 2 : digit <= 5 ? 5 : 10);
  }

  /**
   * The spacing of the labels on a logarithmic axis, in orders of magnitude. There may not be room
   * to label every power of 10, because a diverged search can reach values of 1e300.
   */
  int decadesPerLabel() {
    return logarithmic ? (int) Math.ceil(Math.log10(max / min) / MOST_LABELS) : 1;
  }

  /** The distance between two ticks as a fraction of the axis length. */
  double stepShare() {
    return step / (max - min);
  }
}
