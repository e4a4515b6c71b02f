package org.actornas.controller.strategy;

import java.util.Comparator;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;

/**
 * An evaluated architecture of a population.
 *
 * @param reward the reward, or negative infinity if the evaluation failed. Higher is better
 */
public record Member(Architecture architecture, float reward) {
  /** Returns the distinct architectures with the highest rewards, the best one first. */
  static List<Architecture> best(List<Member> members, int count) {
    return members.stream()
        .sorted(Comparator.comparingDouble(Member::reward).reversed())
        .map(Member::architecture)
        .distinct()
        .limit(count)
        .toList();
  }

  static Member of(Architecture architecture, double reward) {
    return new Member(
        architecture, Double.isNaN(reward) ? Float.NEGATIVE_INFINITY : (float) reward);
  }
}
