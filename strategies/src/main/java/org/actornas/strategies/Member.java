package org.actornas.strategies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Merit;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.strategies.predictor.CostScale;

/**
 * An evaluated architecture of a population.
 *
 * @param reward the reward, or negative infinity if the evaluation failed. Higher is better
 * @param stoppedAfter the number of rungs that the evaluation passed before it was stopped early,
 *     or {@link #NOT_STOPPED}
 * @param numbers the cost of each further objective, then the value of each constraint
 * @param beatenBy the number of members that {@linkplain Merit#beats beat} this one, if there are
 *     trade-offs
 * @param early the reward at each rung; NaN or missing where it is unknown
 */
public record Member(
    Architecture architecture,
    float reward,
    int stoppedAfter,
    List<Float> numbers,
    int beatenBy,
    List<Float> early) {

  static final int NOT_STOPPED = -1;

  /**
   * Orders members as {@link Report#WORST_FIRST} orders their reports, but by trade-offs before
   * rewards.
   */
  static final Comparator<Member> WORST_FIRST =
      Comparator.comparingInt(Member::progress)
          .thenComparingInt(member -> -member.beatenBy)
          .thenComparingDouble(Member::reward);

  /** Returns the distinct architectures with the highest rewards, the best one first. */
  static List<Architecture> best(List<Member> members, int count) {
    return members.stream()
        .sorted(WORST_FIRST.reversed())
        .map(Member::architecture)
        .distinct()
        .limit(count)
        .toList();
  }

  static Member of(
      Architecture architecture, Report report, List<Double> early, Objectives objectives) {
    return new Member(
        architecture,
        report.hasFailed() ? Float.NEGATIVE_INFINITY : (float) report.reward(),
        report.isPartial() ? report.promotions() : NOT_STOPPED,
        Stream.concat(
                objectives.others().stream().map(one -> (float) one.cost(one.of(report))),
                objectives.constraints().stream().map(one -> (float) one.of(report)))
            .toList(),
        0,
        early.stream().map(Double::floatValue).toList());
  }

  /** Counts how many of the others beat each member. */
  static List<Member> compared(List<Member> members, Objectives objectives) {
    if (!objectives.hasTradeOffs()) {
      return members;
    }
    List<Merit> merits = members.stream().map(member -> member.merit(objectives)).toList();
    List<Member> compared = new ArrayList<>();
    for (Member one : members) {
      Merit own = merits.get(compared.size());
      int beatenBy = (int) merits.stream().filter(other -> other.beats(own)).count();
      compared.add(
          new Member(
              one.architecture, one.reward, one.stoppedAfter, one.numbers, beatenBy, one.early));
    }
    return compared;
  }

  public Merit merit(Objectives objectives) {
    int others = objectives.others().size();
    double violation = 0;
    for (int i = others; i < numbers.size(); i++) {
      Constraint exact = objectives.constraints().get(i - others);
      // rounded as the value is, so that a value on its bound still meets it
      violation +=
          new Constraint(exact.name(), (float) exact.min(), (float) exact.max())
              .violation(numbers.get(i));
    }
    return new Merit(
        progress(), violation, IntStream.rangeClosed(0, others).mapToDouble(this::cost).toArray());
  }

  /** The cost of an objective. The main one has the index 0. */
  double cost(int objective) {
    return objective == 0 ? -reward : numbers.get(objective - 1);
  }

  /** Replaces each member with the standard normal quantile of its rank. */
  static double[] normalScores(List<Member> members) {
    return CostScale.normalScores(members, WORST_FIRST);
  }

  /** Whether the reward is an early one, which cannot be compared with final rewards. */
  public boolean wasStopped() {
    return stoppedAfter != NOT_STOPPED;
  }

  int progress() {
    return reward == Float.NEGATIVE_INFINITY ? -1 : wasStopped() ? stoppedAfter : Integer.MAX_VALUE;
  }

  float rewardAt(int rung) {
    return rung < early.size() ? early.get(rung) : Float.NaN;
  }

  /** Whether this search stops trials early. A warm start has stopped members without curves. */
  static boolean haveCurves(List<Member> members) {
    return members.stream().anyMatch(one -> one.wasStopped() && !one.early.isEmpty());
  }
}
