package org.actornas.strategies.proposal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.actornas.protocol.trial.Merit;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;

/**
 * Ranks the rewards that the user's program reports. The policy learns from the ranks, so the scale
 * of the rewards does not matter. An extreme reward, such as the loss of a training run that
 * diverged, does no harm.
 */
public final class RewardRanks {
  /** Bounds the cost of a rank. */
  private static final int KEPT = 1000;

  /** The number of reports that count under shared weights, which may train meanwhile. */
  private static final int RECENT = 50;

  /** The outdated reports that stay, so that even an epoch of one trial has a rank. */
  private static final int CARRIED = 2;

  /** The latest reports of programs that did not fail. */
  private final Deque<Merit> reports = new ArrayDeque<>();

  private final Objectives objectives;
  private final int kept;

  public RewardRanks(Objectives objectives) {
    this(objectives, KEPT);
  }

  private RewardRanks(Objectives objectives, int kept) {
    this.objectives = objectives;
    this.kept = kept;
  }

  /** Ranks rewards that change as shared weights train. */
  public static RewardRanks ofRecent(Objectives objectives) {
    return new RewardRanks(objectives, RECENT);
  }

  /** Returns a copy that also has these reports. */
  public RewardRanks with(List<Report> more) {
    RewardRanks copy = new RewardRanks(objectives, kept + more.size());
    copy.reports.addAll(reports);
    more.forEach(copy::add);
    return copy;
  }

  /** Forgets all but the last few reports. */
  public void outdate() {
    while (reports.size() > CARRIED) {
      reports.removeFirst();
    }
  }

  public void add(Report report) {
    if (!report.hasFailed()) {
      reports.add(objectives.merit(report));
    }
    if (reports.size() > kept) {
      reports.removeFirst();
    }
  }

  /** Returns the {@linkplain Merit#rankAmong rank} of a report among the latest reports. */
  public double of(Report report) {
    return objectives.merit(report).rankAmong(reports);
  }
}
