package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;

class OrderedLogitsTest {
  /** The numbers are not listed in their order. */
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("width", List.of(90, 10, 20, 30, 40, 50, 60, 70, 80)),
              new Decision("block", List.of("keep", "skip")),
              new Decision("rate", NumberRange.real(0, 1, false), List.of())));

  private static PolicyNetwork policy(boolean ordered) {
    return PolicyNetwork.open(
        new PolicySettings(
            8,
            new PolicySettings.Logits(5, 2.5f, ordered),
            0.01f,
            3.5e-3f,
            new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
            new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 1)),
        SPACE,
        new CounterRandom(1),
        SessionSettings.singleThreaded(),
        AuxiliaryTask.RECONSTRUCTION);
  }

  private static double[] probabilities(PolicyNetwork policy, int step) {
    List<Architecture> each =
        IntStream.range(0, SPACE.choices(step))
            .mapToObj(
                choice -> {
                  int[] choices = new int[SPACE.size()];
                  choices[step] = choice;
                  return Architecture.of(choices);
                })
            .toList();
    return policy.trace(each).stream()
        .mapToDouble(sample -> Math.exp(sample.logProbabilities()[step]))
        .toArray();
  }

  @Test
  void a_reward_makes_the_neighbours_of_a_number_likelier_only_if_choices_are_ordered() {
    for (boolean ordered : List.of(true, false)) {
      try (PolicyNetwork policy = policy(ordered)) {
        double[] widths = probabilities(policy, 0);
        double[] rates = probabilities(policy, 2);

        var _ = policy.update(List.of(Architecture.of(8, 0, 1)), new float[] {1}, List.of(), 1);

        assertThat(probabilities(policy, 0)[0] > widths[0]).isEqualTo(ordered);
        assertThat(probabilities(policy, 2)[2] > rates[2]).isEqualTo(ordered);
        assertThat(probabilities(policy, 0)[3]).isLessThan(widths[3]);
      }
    }
  }

  @Test
  void the_policy_begins_with_a_normal_distribution_around_the_favoured_choices() {
    try (PolicyNetwork policy = policy(true)) {
      policy.favour(Architecture.of(3, 1, 0));

      double[] widths = probabilities(policy, 0);
      assertThat(widths[2] / widths[3]).isCloseTo(Math.exp(-0.5 / 2.25), within(1e-3));
      assertThat(widths[6] / widths[3]).isCloseTo(Math.exp(-4.5 / 2.25), within(1e-3));
      assertThat(probabilities(policy, 1)[1]).isCloseTo(5 / 6.0, within(1e-3));
    }
  }

  @Test
  void samples_have_the_probabilities_with_which_the_policy_trains() {
    try (PolicyNetwork policy = policy(true)) {
      policy.favour(Architecture.of(7, 1, 4));

      for (SampledArchitecture sample : policy.sample(0, 8)) {
        assertThat(policy.trace(List.of(sample.architecture())).get(0).logProbability())
            .isCloseTo(sample.logProbability(), within(1e-4));
      }
    }
  }
}
