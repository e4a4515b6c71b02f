package org.actornas.protocol.trial;

import java.math.BigDecimal;
import org.actornas.protocol.work.Report;

/** Requires that one of a report's numbers is within bounds. A missing bound is infinite. */
public record Constraint(String name, double min, double max) {

  /** The value in a report; NaN if it has none. */
  public double of(Report report) {
    return name.equals(Objective.REWARD.name()) ? report.reward() : report.number(name);
  }

  /** How far a value is beyond its bound, as a share of the bound. It is infinite for NaN. */
  public double violation(double value) {
    if (value >= min && value <= max) {
      return 0;
    }
    double bound = value < min ? min : max;
    return Double.isNaN(value)
        ? Double.POSITIVE_INFINITY
        : Math.abs((value - bound) / (bound == 0 ? 1 : bound));
  }

  /** Such as {@code params <= 1000000}. */
  public String text() {
    return Double.isInfinite(max)
        ? name + " >= " + plain(min)
        : (Double.isInfinite(min) ? "" : plain(min) + " <= ") + name + " <= " + plain(max);
  }

  private static String plain(double bound) {
    return BigDecimal.valueOf(bound).stripTrailingZeros().toPlainString();
  }
}
