package org.actornas.controller.strategy;

import java.util.List;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Describes a population as if each decision were sampled independently. If m members made a
 * decision with C choices, and n of them took a certain choice, that choice has probability {@code
 * (n + 1) / (m + C)}. Without members, all choices are equally likely.
 *
 * @param probabilities for each decision, the probabilities of its choices
 */
record ChoiceShares(SearchSpace space, List<float[]> probabilities) {
  static ChoiceShares of(SearchSpace space, List<Member> population) {
    List<float[]> counts =
        space.decisions().stream().map(decision -> new float[decision.choices().size()]).toList();
    for (Member member : population) {
      int[] values = member.architecture().decisions();
      boolean[] made = space.made(values);
      for (int step = 0; step < values.length; step++) {
        counts.get(step)[values[step]] += made[step] ? 1 : 0;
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
   * Returns an architecture with its probabilities. A decision that is not made is treated as
   * having a single choice.
   */
  SampledArchitecture describe(Architecture architecture) {
    int[] values = architecture.decisions();
    boolean[] made = space.made(values);
    float[] logProbabilities = new float[values.length];
    float[] entropies = new float[values.length];
    float[] largest = new float[values.length];
    for (int step = 0; step < values.length; step++) {
      largest[step] = made[step] ? 0 : 1;
      if (made[step]) {
        logProbabilities[step] = log(probabilities.get(step)[values[step]]);
        for (float probability : probabilities.get(step)) {
          entropies[step] -= probability * log(probability);
          largest[step] = Math.max(largest[step], probability);
        }
      }
    }
    return new SampledArchitecture(
        architecture, logProbabilities, entropies, largest, new float[0]);
  }

  private static float log(float probability) {
    return (float) StrictMath.log(probability);
  }
}
