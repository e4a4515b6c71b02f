package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.List;
import org.actornas.protocol.trial.Merit;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;

/**
 * Ranks the rewards that the user's program reports. The policy learns from the ranks, so the scale
 * of the rewards does not matter. An extreme reward, such as the loss of a training run that
 * diverged, does no harm.
 */
final class RewardRanks {
  /** The reports of all programs that did not fail. */
  private final List<Merit> reports = new ArrayList<>();

  private final Objectives objectives;

  RewardRanks(Objectives objectives) {
    this.objectives = objectives;
  }

  void add(Report report) {
    if (!report.hasFailed()) {
      reports.add(objectives.merit(report));
    }
  }

  /**
   * Returns the rank of a report among all reports so far, from -1 to 1. The rank is the fraction
   * of {@linkplain Merit#beats worse} reports minus the fraction of better ones.
   */
  double of(Report report) {
    if (reports.isEmpty()) {
      return 0;
    }
    double balance = 0;
    Merit own = objectives.merit(report);
    for (Merit other : reports) {
      balance += own.beats(other) ? 1 : other.beats(own) ? -1 : 0;
    }
    return balance / reports.size();
  }
}
