package org.actornas.strategies;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.strategies.proposal.SampledArchitecture;

/**
 * Models a population as one independent distribution per decision. Suppose that a decision has C
 * choices and is active in m members. A choice that occurs in n of those members then has
 * probability {@code (n + 1) / (m + C)}. If the population is empty, all choices are equally
 * likely.
 *
 * @param probabilities the probabilities of each decision's choices
 */
record ChoiceShares(SearchSpace space, List<float[]> probabilities) {
  static ChoiceShares of(SearchSpace space, List<Member> population) {
    List<float[]> counts =
        space.decisions().stream().map(decision -> new float[decision.choices().size()]).toList();
    for (Member member : population) {
      int[] values = member.architecture().decisions();
      boolean[] active = space.active(values);
      for (int step = 0; step < values.length; step++) {
        counts.get(step)[space.levels(step).choice(values[step])] += active[step] ? 1 : 0;
      }
    }
    return new ChoiceShares(space, counts.stream().map(ChoiceShares::probabilities).toList());
  }

  private static float[] probabilities(float[] counts) {
    float total = counts.length;
    for (float count : counts) {
      total += count;
    }
    float[] probabilities = new float[counts.length];
    for (int choice = 0; choice < counts.length; choice++) {
      probabilities[choice] = (counts[choice] + 1) / total;
    }
    return probabilities;
  }

  /**
   * Returns an architecture with its probabilities. An inactive decision is treated as having a
   * single choice.
   */
  SampledArchitecture describe(Architecture architecture) {
    int[] values = architecture.decisions();
    boolean[] active = space.active(values);
    float[] logProbabilities = new float[values.length];
    float[] entropies = new float[values.length];
    float[] largest = new float[values.length];
    for (int step = 0; step < values.length; step++) {
      largest[step] = active[step] ? 0 : 1;
      if (active[step]) {
        logProbabilities[step] =
            log(probabilities.get(step)[space.levels(step).choice(values[step])]);
        for (float probability : probabilities.get(step)) {
          entropies[step] -= probability * log(probability);
          largest[step] = Math.max(largest[step], probability);
        }
      }
    }
    return new SampledArchitecture(
        architecture, logProbabilities, entropies, largest, new float[0], false);
  }

  private static float log(float probability) {
    return (float) StrictMath.log(probability);
  }
}
