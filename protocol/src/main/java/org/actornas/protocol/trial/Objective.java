package org.actornas.protocol.trial;

import java.util.List;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.work.Report;

/**
 * A number by which trials are judged.
 *
 * @param name {@code reward}, or the name of one of a report's numbers
 * @param decimals the decimal places that people see; negative for four significant digits
 * @param ofPaper whether the problem declares it as the paper's objective. Its results then have
 *     the released forms of cells in files, events and tables. The name alone never decides this
 */
public record Objective(String name, Goal goal, int decimals, boolean ofPaper) {
  /** The reward of a report, which can have any magnitude. */
  public static final Objective REWARD = new Objective("reward", Goal.MAX, -1);

  /**
   * The objective of the paper. Released files, keys and events spell its name, so their writers
   * need to know it.
   */
  public static final Objective PERPLEXITY = new Objective("perplexity", Goal.MIN, 2, true);

  /** Whether lower or higher values are better. */
  public enum Goal implements Labelled {
    MIN,
    MAX
  }

  public Objective(String name, Goal goal, int decimals) {
    this(name, goal, decimals, false);
  }

  /** The value in a report; NaN if it has none. */
  public double of(Report report) {
    return measuresReward() ? report.reward() : report.number(name);
  }

  /** Returns a report with a value of this objective. */
  public Report report(double value, double reward) {
    return Report.of(reward, List.of(new Report.NamedNumber(name, value)));
  }

  /** Whether this is the reward itself, and not one of a report's numbers. */
  public boolean measuresReward() {
    return name.equals(REWARD.name);
  }

  /** The infinite value that is worse than all others. */
  public double worst() {
    return cost(Double.POSITIVE_INFINITY);
  }

  /** Turns a value into a cost, of which less is better, and a cost back into its value. */
  public double cost(double value) {
    return goal == Goal.MIN ? value : -value;
  }

  /** False if either value is NaN. */
  public boolean isBetter(double value, double other) {
    return cost(value) < cost(other);
  }

  /** A value as people see it. */
  public String text(double value) {
    return decimals < 0 ? NumberText.fourDigits(value) : NumberText.decimal(value, decimals);
  }
}
