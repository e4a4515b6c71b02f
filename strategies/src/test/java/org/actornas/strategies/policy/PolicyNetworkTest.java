package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.offset;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.runs.results.PolicyUpdate.Outcome;
import org.actornas.strategies.CellSpace;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.assertj.core.data.Offset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyNetworkTest {
  private static final Offset<Float> ROUNDING = within(1e-4f);
  private static final PolicySettings SETTINGS = Policies.settings(8);

  @Test
  void sampling_and_teacher_forcing_agree() {
    try (PolicyNetwork network = Policies.network(Policies.settings(100), 12, 1)) {
      List<SampledArchitecture> sampled = network.sample(0, 70);

      List<SampledArchitecture> traced = network.trace(architectures(sampled));

      assertThat(traced).hasSameSizeAs(sampled);
      for (int row = 0; row < sampled.size(); row++) {
        SampledArchitecture drawn = sampled.get(row);
        SampledArchitecture read = traced.get(row);
        assertThat(read.architecture()).isEqualTo(drawn.architecture());
        assertThat(read.logProbabilities()).containsExactly(drawn.logProbabilities(), ROUNDING);
        assertThat(read.entropies()).containsExactly(drawn.entropies(), ROUNDING);
        assertThat(read.argmaxProbabilities())
            .containsExactly(drawn.argmaxProbabilities(), ROUNDING);
        assertThat(read.finalHidden()).containsExactly(drawn.finalHidden(), ROUNDING);
      }
    }
  }

  @Test
  void the_probabilities_of_a_sample_match_the_formula() {
    try (PolicyNetwork network = Policies.network(SETTINGS, 5, 1)) {
      ReferencePolicy reference =
          new ReferencePolicy(CellSpace.of(5), SETTINGS, network.snapshot().variables());

      for (SampledArchitecture sample : network.sample(0, 20)) {
        ReferencePolicy.Trace trace = reference.trace(sample.architecture());
        for (int step = 0; step < 9; step++) {
          double[] distribution = trace.probabilities()[step];
          double picked = distribution[sample.architecture().decision(step)];
          double largest = Arrays.stream(distribution).max().orElseThrow();
          assertThat((double) sample.logProbabilities()[step])
              .isCloseTo(Math.log(picked), within(1e-5));
          assertThat((double) sample.entropies()[step])
              .isCloseTo(ReferencePolicy.entropyOf(distribution), within(1e-5));
          assertThat((double) sample.argmaxProbabilities()[step]).isCloseTo(largest, within(1e-5));
        }
        assertThat(sample.logProbability())
            .isCloseTo(trace.logProbability(sample.architecture()), within(1e-5));
        assertThat(sample.entropy()).isCloseTo(trace.entropy(), within(1e-5));
        for (int unit = 0; unit < 8; unit++) {
          assertThat((double) sample.finalHidden()[unit])
              .isCloseTo(trace.finalHidden()[unit], within(1e-5));
        }
      }
    }
  }

  @Test
  void a_decision_with_one_choice_is_certain() {
    try (PolicyNetwork network = Policies.network(SETTINGS, 2, 1)) {
      SampledArchitecture sample = network.sample(0, 1).get(0);

      assertThat(sample.logProbabilities()[1]).isEqualTo(0f, offset(0f));
      assertThat(sample.entropies()[1]).isEqualTo(0f, offset(0f));
      assertThat(sample.argmaxProbabilities()[1]).isEqualTo(1f);
    }
  }

  @Test
  void samples_follow_the_networks_own_probabilities() {
    int count = 8_000;
    try (PolicyNetwork network = Policies.network(SETTINGS, 3, 3)) {
      ReferencePolicy reference =
          new ReferencePolicy(CellSpace.of(3), SETTINGS, network.snapshot().variables());
      Map<String, Integer> observed = new TreeMap<>();
      for (SampledArchitecture sample : network.sample(0, count)) {
        observed.merge(sample.architecture().text(), 1, Integer::sum);
      }

      List<Architecture> all = allOfThreeNodes();
      double chiSquared = 0;
      double total = 0;
      double smallest = 1;
      for (Architecture architecture : all) {
        double p = Math.exp(reference.trace(architecture).logProbability(architecture));
        double difference = observed.getOrDefault(architecture.text(), 0) - count * p;
        chiSquared += difference * difference / (count * p);
        total += p;
        smallest = Math.min(smallest, p);
      }
      assertThat(total).isCloseTo(1, within(1e-9));
      assertThat(smallest * count).as("expected counts are large enough").isGreaterThan(1);
      // with 127 degrees of freedom, only one seed in 10,000 exceeds this limit by chance
      assertThat(chiSquared).isLessThan(193);
    }
  }

  /** Returns all 128 cells with three nodes. */
  private static List<Architecture> allOfThreeNodes() {
    List<Architecture> all = new ArrayList<>();
    for (int i = 0; i < 128; i++) {
      all.add(Architecture.of(i % 4, 0, i / 4 % 4, i / 16 % 2, i / 32));
    }
    return all;
  }

  @Test
  void an_architecture_does_not_depend_on_the_others_in_its_sample() {
    try (PolicyNetwork network = Policies.network(SETTINGS, 6, 1)) {
      List<SampledArchitecture> together = network.sample(7, 100);

      for (int i = 0; i < 100; i += 9) {
        assertClose(network.sample(7 + i, 1).get(0), together.get(i));
      }
      List<SampledArchitecture> some = network.sample(27, 33);
      for (int i = 0; i < some.size(); i++) {
        assertClose(some.get(i), together.get(20 + i));
        assertSame(some.get(i), network.sample(27, 33).get(i));
      }
      assertThat(architectures(together)).doesNotHaveDuplicates();
    }
  }

  /** The rounding of a product depends on its number of rows. */
  private static void assertClose(SampledArchitecture one, SampledArchitecture other) {
    assertThat(one.architecture()).isEqualTo(other.architecture());
    assertThat(one.logProbabilities()).containsExactly(other.logProbabilities(), within(1e-5f));
    assertThat(one.entropies()).containsExactly(other.entropies(), within(1e-5f));
    assertThat(one.argmaxProbabilities())
        .containsExactly(other.argmaxProbabilities(), within(1e-5f));
    assertThat(one.finalHidden()).containsExactly(other.finalHidden(), within(1e-5f));
  }

  private static void assertSame(SampledArchitecture one, SampledArchitecture other) {
    assertThat(one.architecture()).isEqualTo(other.architecture());
    assertThat(one.logProbabilities()).isEqualTo(other.logProbabilities());
    assertThat(one.entropies()).isEqualTo(other.entropies());
    assertThat(one.argmaxProbabilities()).isEqualTo(other.argmaxProbabilities());
    assertThat(one.finalHidden()).isEqualTo(other.finalHidden());
  }

  @Test
  void one_seed_gives_one_policy_and_another_seed_another() {
    try (PolicyNetwork one = Policies.network(SETTINGS, 4, 1);
        PolicyNetwork same = Policies.network(SETTINGS, 4, 1);
        PolicyNetwork other = Policies.network(SETTINGS, 4, 2)) {
      learn(one, 0, 5);
      learn(same, 0, 5);

      assertThat(one.snapshot()).isEqualTo(same.snapshot()).hasSameHashCodeAs(same.snapshot());
      assertThat(architectures(one.sample(0, 20)))
          .isEqualTo(architectures(same.sample(0, 20)))
          .isNotEqualTo(architectures(other.sample(0, 20)));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_restored_policy_continues_bit_for_bit(ReconstructionForm form) {
    PolicySettings settings = Policies.settings(8, EntropyUse.REGULARIZER, 0.1f, form, 1);
    try (PolicyNetwork original = Policies.network(settings, 4, 1);
        PolicyNetwork restored = Policies.network(settings, 4, 1)) {
      learn(original, 0, 5);
      PolicySnapshot snapshot = original.snapshot();
      learn(original, 100, 5);
      learn(restored, 500, 3);

      restored.restore(snapshot);
      assertThat(restored.snapshot()).isEqualTo(snapshot);
      assertThat(restored.version()).isEqualTo(5);
      learn(restored, 100, 5);

      assertThat(restored.snapshot()).isEqualTo(original.snapshot()).isNotEqualTo(snapshot);
    }
  }

  @ParameterizedTest
  @EnumSource
  void an_update_is_the_same_if_a_part_of_it_was_computed_before(ReconstructionForm form) {
    PolicySettings settings = Policies.settings(8, EntropyUse.REGULARIZER, 0.1f, form, 1);
    try (PolicyNetwork original = Policies.network(settings, 4, 1);
        PolicyNetwork prepared = Policies.network(settings, 4, 1)) {
      learn(original, 0, 2);
      prepared.reconstruct(Policies.architectures(4, 0, 9));
      learn(prepared, 0, 1);
      // reconstructs cells that the following update does not use
      prepared.reconstruct(Policies.architectures(4, 7, 9));
      List<Architecture> sampled = architectures(prepared.sample(3, 3));
      prepared.update(sampled, new float[] {1, -0.5f, 0.25f}, Policies.architectures(4, 2, 9), 1);

      assertThat(prepared.snapshot()).isEqualTo(original.snapshot());
    }
  }

  private static void learn(PolicyNetwork network, long firstCounter, int updates) {
    for (int i = 0; i < updates; i++) {
      List<Architecture> sampled = architectures(network.sample(firstCounter + 3L * i, 3));
      network.update(
          sampled, new float[] {1, -0.5f, 0.25f * i}, Policies.architectures(4, 2 * i, 9), 1);
    }
  }

  @Test
  void a_snapshot_of_another_policy_is_rejected_and_changes_nothing() {
    try (PolicyNetwork network = Policies.network(SETTINGS, 4, 1)) {
      PolicySnapshot before = network.snapshot();

      assertThatThrownBy(() -> network.restore(changed(before, "lstm-bias", null)))
          .hasMessageContaining("'lstm-bias' is missing");
      assertThatThrownBy(() -> network.restore(changed(before, "lstm-bias", new float[3])))
          .hasMessageContaining("'lstm-bias' has 3 values, expected 32");
      assertThatThrownBy(() -> network.restore(changed(before, "colour", new float[3])))
          .hasMessageContaining("'colour' is unknown");
      assertThat(network.snapshot()).isEqualTo(before);
    }
  }

  private static PolicySnapshot changed(
      PolicySnapshot snapshot, String name, float @Nullable [] value) {
    Map<String, float[]> variables = new TreeMap<>(snapshot.variables());
    variables.remove(name);
    if (value != null) {
      variables.put(name, value);
    }
    return new PolicySnapshot(snapshot.version() + 1, variables);
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.POSITIVE_INFINITY})
  void a_step_that_is_not_finite_is_dropped_and_reported(float advantage) {
    try (PolicyNetwork network = Policies.network(SETTINGS, 4, 1)) {
      learn(network, 0, 2);
      PolicySnapshot before = network.snapshot();

      PolicyUpdate update =
          network.update(
              Policies.architectures(4, 2, 1),
              new float[] {1, advantage},
              Policies.architectures(4, 3, 2),
              1);

      assertThat(update.outcome()).isEqualTo(Outcome.DROPPED_NOT_FINITE);
      assertThat(network.snapshot()).isEqualTo(before);
      assertThat(network.version()).isEqualTo(2);
    }
  }

  @Test
  void a_step_is_dropped_if_only_the_reconstruction_is_not_finite() {
    PolicySettings recall =
        Policies.settings(8, EntropyUse.REWARD, 0, ReconstructionForm.RECALL, 1);
    try (PolicyNetwork network = Policies.network(recall, 4, 1)) {
      Map<String, float[]> variables = new TreeMap<>(network.snapshot().variables());
      float[] readout = Objects.requireNonNull(variables.get("recall-output")).clone();
      Arrays.fill(readout, Float.NaN);
      variables.put("recall-output", readout);
      PolicySnapshot before = new PolicySnapshot(0, variables);
      network.restore(before);

      PolicyUpdate update =
          network.update(
              Policies.architectures(4, 2, 1),
              new float[] {1, -1},
              Policies.architectures(4, 3, 2),
              1);

      assertThat(update.policyGradientLoss()).isFinite();
      assertThat(update.outcome()).isEqualTo(Outcome.DROPPED_NOT_FINITE);
      assertThat(network.snapshot()).isEqualTo(before);
    }
  }

  @Test
  void a_strategy_without_memory_ignores_remembered_architectures() {
    List<Architecture> sampled = Policies.architectures(4, 2, 1);
    float[] advantages = {1, -1};
    try (PolicyNetwork with = Policies.network(AuxiliaryTask.NONE, SETTINGS, 4, 1);
        PolicyNetwork without = Policies.network(AuxiliaryTask.NONE, SETTINGS, 4, 1)) {
      PolicyUpdate update = with.update(sampled, advantages, Policies.architectures(4, 3, 2), 1);
      without.update(sampled, advantages, List.of(), 1);

      assertThat(update.reconstructionLoss()).isEmpty();
      assertThat(with.snapshot()).isEqualTo(without.snapshot());
    }
  }

  @ParameterizedTest
  @EnumSource
  void with_an_empty_memory_both_enas_strategies_learn_the_same(ReconstructionForm form) {
    PolicySettings settings = Policies.settings(8, EntropyUse.REWARD, 0, form, 1);
    try (PolicyNetwork enas = Policies.network(AuxiliaryTask.NONE, settings, 4, 1);
        PolicyNetwork memory = Policies.network(AuxiliaryTask.RECONSTRUCTION, settings, 4, 1)) {
      for (int i = 0; i < 3; i++) {
        List<Architecture> sampled = architectures(enas.sample(2L * i, 2));
        enas.update(sampled, new float[] {1, -1}, List.of(), 1);
        PolicyUpdate update = memory.update(sampled, new float[] {1, -1}, List.of(), 1);
        assertThat(update.reconstructionLoss()).isEmpty();
      }

      Map<String, float[]> remembering = memory.snapshot().variables();
      enas.snapshot()
          .variables()
          .forEach((name, value) -> assertThat(remembering.get(name)).as(name).isEqualTo(value));
    }
  }

  @Test
  void an_invalid_update_is_rejected() {
    try (PolicyNetwork network = Policies.network(SETTINGS, 4, 1)) {
      List<Architecture> sampled = Policies.architectures(4, 2, 1);

      assertThatThrownBy(() -> network.update(List.of(), new float[0], List.of(), 1))
          .hasMessageContaining("0 architectures");
      assertThatThrownBy(() -> network.update(sampled, new float[3], List.of(), 1))
          .hasMessageContaining("2 architectures and 3 advantages");
      assertThatThrownBy(
              () -> network.update(sampled, new float[2], Policies.architectures(5, 1, 1), 1))
          .hasMessageContaining("has 9 decisions: expected 7");
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_cell_of_one_node_has_a_policy_too(ReconstructionForm form) {
    PolicySettings settings = Policies.settings(8, EntropyUse.REGULARIZER, 0.1f, form, 1);
    try (PolicyNetwork network = Policies.network(settings, 1, 1)) {
      List<Architecture> sampled = architectures(network.sample(0, 3));

      PolicyUpdate update = network.update(sampled, new float[] {1, 0, -1}, sampled, 1);

      assertThat(update.applied()).isTrue();
      assertThat(network.version()).isEqualTo(1);
    }
  }

  @Test
  void the_largest_cell_has_a_policy_too() {
    try (PolicyNetwork network = Policies.network(SETTINGS, CellSpace.MAX_NODES, 1)) {
      List<Architecture> sampled = architectures(network.sample(0, 3));

      assertThat(network.update(sampled, new float[] {1, 0, -1}, sampled, 1).applied()).isTrue();
    }
  }

  private static List<Architecture> architectures(List<SampledArchitecture> samples) {
    return samples.stream().map(SampledArchitecture::architecture).toList();
  }

  @Test
  void an_untrained_policy_prefers_the_favoured_choices_and_leaves_the_others_open() {
    PolicySettings usual =
        new PolicySettings(8, 5, 2.5f, 0.1f, 0.01f, SETTINGS.entropy(), SETTINGS.reconstruction());
    try (PolicyNetwork network = Policies.network(usual, 3, 1)) {
      network.favour(Architecture.of(2, 0, 3));

      float[] logs =
          network.trace(List.of(Architecture.of(2, 0, 3, 1, 1))).get(0).logProbabilities();

      assertThat(IntStream.range(0, 5).mapToDouble(step -> Math.exp(logs[step])).toArray())
          .containsExactly(new double[] {0.67, 1, 0.67, 0.5, 0.25}, within(0.02));
    }
  }
}
