package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.tensorflow.SessionSettings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests policies on a search space with conditional decisions. */
class ConditionalSpaceTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("layers", List.of(0, 1, 2)),
              new Decision("units", List.of(16, 32, 64), List.of(new Condition(0, Set.of(1, 2)))),
              new Decision("dropout", List.of(0.1, 0.5), List.of(new Condition(1, Set.of(1, 2)))),
              new Decision("activation", List.of("tanh", "relu"))));

  private static PolicyNetwork policy(AuxiliaryTask auxiliary) {
    return PolicyNetwork.open(
        Policies.settings(8),
        SPACE,
        new CounterRandom(1),
        SessionSettings.singleThreaded(),
        auxiliary);
  }

  private static List<Architecture> all() {
    Random random = new Random(1);
    return Stream.generate(() -> SPACE.draw(random)).limit(2000).distinct().toList();
  }

  @ParameterizedTest
  @EnumSource
  void the_probabilities_of_all_architectures_add_up_to_1(AuxiliaryTask auxiliary) {
    try (PolicyNetwork policy = policy(auxiliary)) {
      List<SampledArchitecture> traces = policy.trace(all());

      assertThat(traces).hasSize(22);
      assertThat(traces.stream().mapToDouble(trace -> Math.exp(trace.logProbability())).sum())
          .isCloseTo(1, within(1e-5));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_decision_that_is_not_made_has_no_entropy(AuxiliaryTask auxiliary) {
    try (PolicyNetwork policy = policy(auxiliary)) {
      for (SampledArchitecture sample : policy.sample(0, 50)) {
        int[] values = sample.architecture().decisions();
        assertThatCode(() -> SPACE.require(sample.architecture())).doesNotThrowAnyException();
        for (int step = 0; step < SPACE.size(); step++) {
          if (SPACE.active(values)[step]) {
            assertThat(sample.entropies()[step]).isPositive();
          } else {
            assertThat(sample.entropies()[step]).isZero();
            assertThat(sample.argmaxProbabilities()[step]).isEqualTo(1);
          }
        }
      }
    }
  }

  /** Returns each form with 1 to 3 decisions, and the variable that is then not used, if any. */
  static Stream<Arguments> smallSpaces() {
    // An LSTM with a single step does not use its recurrent weights.
    return Stream.of(ReconstructionForm.values())
        .flatMap(
            form ->
                Stream.of(
                    arguments(form, 1, "lstm-recurrent"),
                    arguments(
                        form,
                        2,
                        form == ReconstructionForm.AUTOENCODE ? "decoder-recurrent" : null),
                    arguments(form, 3, null)));
  }

  @ParameterizedTest
  @MethodSource("smallSpaces")
  void with_few_decisions_an_update_trains_every_variable_that_is_used(
      ReconstructionForm form, int decisions, @Nullable String unused) {
    SearchSpace space =
        new SearchSpace(
            IntStream.range(0, decisions)
                .mapToObj(i -> new Decision("d" + i, List.of(1, 2)))
                .toList());
    PolicySettings settings = Policies.settings(8, EntropyUse.REWARD, 0, form, 1);
    try (PolicyNetwork policy =
        PolicyNetwork.open(
            settings,
            space,
            new CounterRandom(1),
            SessionSettings.singleThreaded(),
            AuxiliaryTask.RECONSTRUCTION)) {
      List<Architecture> cells =
          policy.sample(0, 4).stream().map(SampledArchitecture::architecture).toList();
      assertThat(policy.update(cells, new float[] {1, 0, 0, -1}, cells, 1).applied()).isTrue();

      // Adam has moments only for the variables that it has trained.
      Set<String> names = policy.snapshot().variables().keySet();
      assertThat(names)
          .filteredOn(name -> !PolicySnapshot.isMoment(name))
          .filteredOn(name -> !names.contains(name + PolicySnapshot.FIRST_MOMENT))
          .containsExactlyElementsOf(unused == null ? List.of() : List.of(unused));
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_policy_learns_which_architecture_is_best(AuxiliaryTask auxiliary) {
    Architecture best = Architecture.of(2, 1, 1, 0);
    try (PolicyNetwork policy = policy(auxiliary)) {
      for (int step = 0; step < 150; step++) {
        List<Architecture> sampled =
            policy.sample(8L * step, 8).stream().map(SampledArchitecture::architecture).toList();
        float[] rewards = new float[8];
        float mean = 0;
        for (int k = 0; k < 8; k++) {
          for (int decision = 0; decision < 4; decision++) {
            rewards[k] += sampled.get(k).decision(decision) == best.decision(decision) ? 1 : 0;
          }
          mean += rewards[k] / 8;
        }
        for (int k = 0; k < 8; k++) {
          rewards[k] -= mean;
        }
        policy.update(sampled, rewards, List.of(), 1);
      }

      assertThat(Math.exp(policy.trace(List.of(best)).get(0).logProbability())).isGreaterThan(0.5);
    }
  }
}
