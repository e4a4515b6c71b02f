package org.actornas.languagemodel.speed;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.work.Report;

/** Charges cells for their time per token, in a search with shared weights. */
public record TimeCost(TimeGoal goal, TokenTimes times) {
  /** One percent of time beyond the bound counts as this many percent of perplexity. */
  private static final double EXCESS_WEIGHT = 10;

  /** Adds the time of a cell to the report on its perplexity. */
  public Report charged(RecurrentCell cell, Report report) {
    List<Report.NamedNumber> numbers = new ArrayList<>(report.numbers());
    numbers.add(new Report.NamedNumber(TimeGoal.TIME.name(), times.of(cell)));
    return Report.of(
        report.reward() * (goal.lowersReward() ? StrictMath.exp(-penalty(cell)) : 1), numbers);
  }

  /** Adds to the gradient of each choice the change in the penalty if the cell took this choice. */
  public List<Double> chargedGradients(RecurrentCell cell, List<Double> gradients) {
    SearchSpace space = RecurrentCell.space(cell.nodes());
    double own = penalty(cell);
    List<Double> charged = new ArrayList<>();
    for (int step = 0; step < space.size(); step++) {
      for (int choice = 0; choice < space.choices(step); choice++) {
        int[] decisions = cell.architecture().decisions();
        decisions[step] = choice;
        double other = penalty(new RecurrentCell(Architecture.of(decisions), cell.output()));
        charged.add(gradients.get(charged.size()) + other - own);
      }
    }
    return charged;
  }

  /**
   * The loss in nats that counts as much as the time of a cell. The fastest cell has none even if
   * it misses the bound, because rewards near 0 would teach nothing.
   */
  private double penalty(RecurrentCell cell) {
    double time = times.of(cell);
    double excess = Math.max(1, time / Math.max(goal.bound(), times.fastest()));
    return EXCESS_WEIGHT * StrictMath.log(excess)
        + (goal.minimized() ? StrictMath.log(time / times.fastest()) : 0);
  }

  /** The handicap of a cell in a race. Under a constraint alone, all cells that meet it tie. */
  public double handicap(RecurrentCell cell) {
    return goal.minimized() ? times.of(cell) : Math.max(times.of(cell), goal.bound());
  }
}
