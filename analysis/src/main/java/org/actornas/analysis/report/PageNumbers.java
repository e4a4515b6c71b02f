package org.actornas.analysis.report;

import java.util.Locale;

/** Formats numbers for the page, regardless of locale. NaN appears as a dash. */
final class PageNumbers {
  static final String NONE = "–";

  private PageNumbers() {}

  static String correlation(double value) {
    return format("%+.3f", value);
  }

  /** Formats a number of any size. A number below 0.001 uses scientific notation. */
  static String small(double value) {
    boolean tiny = value != 0 && Math.abs(value) < 1e-3;
    return format(tiny ? "%.1e" : Math.abs(value) < 1 ? "%.4f" : "%.2f", value);
  }

  static String probability(double p) {
    return p < 0.001 ? "< 0.001" : format("%.3f", p);
  }

  private static String format(String format, double value) {
    return Double.isFinite(value)
        ? String.format(Locale.ROOT, format, value).replace('-', '−').replace("e−0", "e−")
        : Double.isNaN(value) ? NONE : value > 0 ? "∞" : "−∞";
  }
}
