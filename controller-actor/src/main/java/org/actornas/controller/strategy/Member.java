package org.actornas.controller.strategy;

import java.util.Comparator;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;

/**
 * An evaluated architecture of a population.
 *
 * @param reward the reward, or negative infinity if the evaluation failed. Higher is better
 * @param stoppedAfter the number of rungs that the evaluation passed before it was stopped early,
 *     or {@link #NOT_STOPPED}
 */
public record Member(Architecture architecture, float reward, int stoppedAfter) {
  static final int NOT_STOPPED = -1;

  /** Orders members as {@link Report#WORST_FIRST} orders their reports. */
  static final Comparator<Member> WORST_FIRST =
      Comparator.comparingInt(Member::progress).thenComparingDouble(Member::reward);

  /** Returns the distinct architectures with the highest rewards, the best one first. */
  static List<Architecture> best(List<Member> members, int count) {
    return members.stream()
        .sorted(WORST_FIRST.reversed())
        .map(Member::architecture)
        .distinct()
        .limit(count)
        .toList();
  }

  static Member of(Architecture architecture, double reward) {
    return new Member(
        architecture, Double.isNaN(reward) ? Float.NEGATIVE_INFINITY : (float) reward, NOT_STOPPED);
  }

  static Member of(Architecture architecture, Report report) {
    return report.isPartial()
        ? new Member(architecture, (float) report.reward(), report.promotions())
        : of(architecture, report.reward());
  }

  /** Whether the reward is an early one, which cannot be compared with final rewards. */
  public boolean wasStopped() {
    return stoppedAfter != NOT_STOPPED;
  }

  private int progress() {
    return reward == Float.NEGATIVE_INFINITY ? -1 : wasStopped() ? stoppedAfter : Integer.MAX_VALUE;
  }
}
