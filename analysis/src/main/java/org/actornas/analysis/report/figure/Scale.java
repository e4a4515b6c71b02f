package org.actornas.analysis.report.figure;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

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
          Math.min(Double.MAX_VALUE, Math.pow(10, Math.ceil(Math.log10(high)))),
          1,
          true);
    }
    // values that differ only by rounding errors count as equal
    double span = high - low > 1e-9 * Math.abs(low) ? high - low : Math.abs(low);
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
    return logarithmic ? (int) Math.ceil((Math.log10(max) - Math.log10(min)) / MOST_LABELS) : 1;
  }

  /** The place of a value, from 0 at {@code min} to 1 at {@code max}. */
  double share(double value) {
    double share =
        logarithmic
            ? (Math.log10(value) - Math.log10(min)) / (Math.log10(max) - Math.log10(min))
            : (value - min) / (max - min);
    return Double.isFinite(share) ? share : 0; // the range can overflow
  }

  /** The multiples of the step, or the powers of 10, that lie on the axis. */
  List<Plot.Tick> ticks() {
    double unit = logarithmic ? decadesPerLabel() : step;
    double first = Math.floor((logarithmic ? Math.log10(min) : min) / unit);
    return IntStream.rangeClosed(0, MOST_LABELS + 1)
        .mapToDouble(i -> (first + i) * unit)
        .map(value -> logarithmic ? Math.pow(10, value) : value)
        .filter(value -> Double.isFinite(value) && Math.abs(share(value) - 0.5) < 0.5001)
        .mapToObj(value -> new Plot.Tick(share(value), label(value)))
        .toList();
  }

  /** Formats a round number. A very large or very small one gets scientific notation. */
  static String label(double value) {
    BigDecimal round = BigDecimal.valueOf(value).round(new MathContext(12)).stripTrailingZeros();
    int exponent = round.precision() - round.scale() - 1;
    String text =
        exponent >= -4 && exponent < 6
            ? round.toPlainString()
            : round.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
    return text.replace('-', '−');
  }
}
