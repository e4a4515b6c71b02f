package org.actornas.deploy.terminal;

import java.util.List;
import org.actornas.search.text.Style;

/** Draws a curve in one line of text. */
public final class Sparkline {
  private static final String BLOCKS = "▁▂▃▄▅▆▇█";
  private static final String ASCII = "_.-=^";

  private Sparkline() {}

  /**
   * Draws one character for each value. The minimum gets the shortest bar, and non-finite values
   * become spaces.
   */
  public static String of(List<Double> values, Style style) {
    String levels = style.unicode() ? BLOCKS : ASCII;
    double lowest = values.stream().filter(Double::isFinite).min(Double::compare).orElse(0.0);
    double highest = values.stream().filter(Double::isFinite).max(Double::compare).orElse(0.0);
    StringBuilder line = new StringBuilder();
    for (double value : values) {
      double height = highest > lowest ? (value - lowest) / (highest - lowest) : 0;
      line.append(
          Double.isFinite(value)
              ? levels.charAt((int) Math.round(height * (levels.length() - 1)))
              : ' ');
    }
    return line.toString();
  }
}
