package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.strategies.CellSpace;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the policy on search spaces with too many decisions to unroll. */
class LongSpaceTest {
  private static final float[] ADVANTAGES = {0.7f, -1.3f};

  private static SearchSpace space(boolean isConditional) {
    return new SearchSpace(
        IntStream.rangeClosed(0, DecisionLayout.MAX_UNROLLED)
            .mapToObj(
                step ->
                    new Decision(
                        "d" + step,
                        step % 2 == 0 ? List.of(0, 1) : List.of(0, 1, 2),
                        isConditional && step % 3 > 0
                            ? List.of(new Condition(step - 1, Set.of(1)))
                            : List.of()))
            .toList());
  }

  private static PolicyNetwork open(
      PolicySettings settings, SearchSpace space, AuxiliaryTask auxiliary) {
    return PolicyNetwork.open(
        settings, space, new CounterRandom(1), SessionSettings.singleThreaded(), auxiliary);
  }

  private static List<Architecture> architectures(List<SampledArchitecture> samples) {
    return samples.stream().map(SampledArchitecture::architecture).toList();
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource
  void the_gradient_is_that_of_the_formula(ReconstructionForm form) {
    PolicySettings settings = Policies.settings(2, EntropyUse.REGULARIZER, 0.5f, form, 200);
    SearchSpace space = space(false);
    try (PolicyNetwork network = open(settings, space, AuxiliaryTask.RECONSTRUCTION)) {
      List<Architecture> sampled = architectures(network.sample(0, 2));
      List<Architecture> remembered = architectures(network.sample(2, 2));
      ReferencePolicy reference =
          new ReferencePolicy(space, settings, network.snapshot().variables());

      var gradients = network.gradients(sampled, ADVANTAGES, remembered);

      assertThat(gradients).containsKeys("embedding", "lstm-input", "lstm-recurrent", "lstm-bias");
      gradients.forEach(
          (name, gradient) -> {
            double[] values = reference.variable(name);
            for (int i = 0; i < Math.min(16, gradient.length); i++) {
              double value = values[i];
              values[i] = value + 1e-5;
              double above = reference.loss(sampled, ADVANTAGES, remembered);
              values[i] = value - 1e-5;
              double expected = (above - reference.loss(sampled, ADVANTAGES, remembered)) / 2e-5;
              values[i] = value;
              assertThat((double) gradient[i])
                  .as("d L / d %s[%d]", name, i)
                  .isCloseTo(expected, within(1e-4 * (1 + Math.abs(expected))));
            }
          });
    }
  }

  @Test
  void training_sees_the_distributions_that_a_conditional_architecture_was_sampled_from() {
    try (PolicyNetwork network = open(Policies.settings(3), space(true), AuxiliaryTask.REWARD)) {
      List<Architecture> first = architectures(network.sample(0, 2));
      assertThat(network.update(first, ADVANTAGES, List.of(), 1).applied()).isTrue();

      List<SampledArchitecture> sampled = network.sample(2, 3);
      List<SampledArchitecture> traced = network.trace(architectures(sampled));

      for (int i = 0; i < sampled.size(); i++) {
        assertThat(traced.get(i).logProbabilities())
            .containsExactly(sampled.get(i).logProbabilities(), within(1e-4f));
      }
    }
  }

  @Test
  void the_largest_cell_is_unrolled() {
    assertThat(new DecisionLayout(CellSpace.of(CellSpace.MAX_NODES)).isLong()).isFalse();
  }
}
