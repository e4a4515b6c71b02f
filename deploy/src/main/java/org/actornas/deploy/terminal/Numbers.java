package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.Locale;

/** Formats numbers for display. NaN becomes a hyphen. */
public final class Numbers {
  private Numbers() {}

  /**
   * Formats a number with about three digits and a suffix: {@code 812}, {@code 41.2k}, {@code
   * 7.3M}.
   */
  static String rough(double value) {
    if (Double.isNaN(value)) {
      return "-";
    }
    if (value < 1_000) {
      return String.format(Locale.ROOT, "%.0f", value);
    }
    return value < 1_000_000
        ? String.format(Locale.ROOT, "%.1fk", value / 1_000)
        : String.format(Locale.ROOT, "%.1fM", value / 1_000_000);
  }

  /** Writes a duration as {@code 8s}, {@code 4m 05s}, {@code 2h 07m} or {@code 3d 04h}. */
  public static String duration(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 60) {
      return seconds + "s";
    }
    if (seconds < 3_600) {
      return String.format(Locale.ROOT, "%dm %02ds", seconds / 60, seconds % 60);
    }
    return seconds < 86_400
        ? String.format(Locale.ROOT, "%dh %02dm", seconds / 3_600, seconds / 60 % 60)
        : String.format(Locale.ROOT, "%dd %02dh", seconds / 86_400, seconds / 3_600 % 24);
  }
}
