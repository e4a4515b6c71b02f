package org.actornas.protocol.trial;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers consistently for the console, the status and reports. */
public final class NumberText {
  /** The threshold for scientific notation. For larger numbers, only the magnitude matters. */
  private static final double LARGE = 10_000;

  private static final double LARGEST_INTEGER = 1e15;

  private NumberText() {}

  /**
   * Formats a number with the given number of decimal places. Values of {@value #LARGE} or more use
   * scientific notation. NaN, which means that there is no data, is shown as a hyphen.
   */
  public static String decimal(double value, int decimals) {
    return Math.abs(value) < LARGE
        ? String.format(Locale.ROOT, "%." + decimals + "f", value)
        : scientific(value);
  }

  /**
   * Formats a number with four significant digits, such as {@code 0.9713} or {@code 2.500e-06}.
   * Integers are written with all their digits.
   */
  public static String fourDigits(double value) {
    if (value == Math.rint(value) && Math.abs(value) < LARGEST_INTEGER) {
      return String.format(Locale.ROOT, "%,d", (long) value);
    }
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%.4g", value) : scientific(value);
  }

  /** A number with an exponent, such as {@code 1.23e+04}. */
  public static String scientific(double value) {
    if (Double.isNaN(value)) {
      return "-";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "infinite" : "-infinite";
    }
    return String.format(Locale.ROOT, "%.2e", value);
  }

  /** Rounds a finite number to four significant digits. */
  public static double roundedToFourDigits(Number number) {
    double value = number.doubleValue();
    return Double.isFinite(value)
        ? new BigDecimal(value).round(new MathContext(4, RoundingMode.HALF_UP)).doubleValue()
        : value;
  }
}
