package org.actornas.strategies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.results.PolicyUpdate.Outcome;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.junit.jupiter.api.Test;

class UniformSamplingTest {
  @Test
  void every_decision_is_uniform() {
    int count = 20_000;
    SearchSpace space = CellSpace.of(12);
    List<Architecture> drawn = architectures(12, count, 1);

    double chiSquared = 0;
    int degreesOfFreedom = 0;
    for (int step = 0; step < space.size(); step++) {
      double expected = (double) count / space.choices(step);
      int[] observed = new int[space.choices(step)];
      for (Architecture architecture : drawn) {
        observed[architecture.decision(step)]++;
      }
      for (int value : observed) {
        chiSquared += (value - expected) * (value - expected) / expected;
      }
      degreesOfFreedom += space.choices(step) - 1;
    }
    assertThat(degreesOfFreedom).isEqualTo(91);
    // only about one seed in 10,000 exceeds the upper limit by chance
    assertThat(chiSquared).isLessThan(148).isGreaterThan(50);
  }

  @Test
  void two_decisions_are_independent() {
    int count = 16_000;
    int[] observed = new int[16];
    for (Architecture architecture : architectures(12, count, 2)) {
      observed[4 * architecture.decision(0) + architecture.decision(2)]++;
    }

    double chiSquared = 0;
    for (int value : observed) {
      chiSquared += (value - 1000.0) * (value - 1000.0) / 1000;
    }
    // with 15 degrees of freedom, only one seed in 10,000 exceeds this limit by chance
    assertThat(chiSquared).isLessThan(44.3);
  }

  @Test
  void the_probabilities_of_a_sample_are_uniform() {
    try (SearchStrategy random = random(3, 1)) {
      SampledArchitecture sample = random.propose(0, 1).get(0);

      // the space has 4 * 1 * 4 * 2 * 4 = 128 cells
      assertThat(sample.logProbability()).isCloseTo(-Math.log(128), within(1e-6));
      assertThat(sample.entropy()).isCloseTo(Math.log(128), within(1e-6));
      assertThat(sample.argmaxProbabilities()).containsExactly(0.25f, 1f, 0.25f, 0.5f, 0.25f);
      assertThat(sample.finalHidden()).isEmpty();
    }
  }

  @Test
  void an_architecture_does_not_depend_on_the_others_in_its_sample() {
    try (SearchStrategy random = random(12, 1)) {
      assertThat(random.propose(7, 1).get(0).architecture())
          .isEqualTo(random.propose(0, 10).get(7).architecture())
          .isNotEqualTo(random.propose(8, 1).get(0).architecture());
    }
  }

  @Test
  void it_learns_nothing() {
    try (SearchStrategy random = random(3, 1)) {
      List<Architecture> sampled = architectures(3, 2, 1);

      Learned learned =
          random.learn(
              new Results(sampled, List.of(1.0, 2.0), List.of(1.0, -1.0), Optional.empty()),
              List.of());

      assertThat(learned.update().outcome()).isEqualTo(Outcome.NOTHING_TO_LEARN);
      assertThat(learned.update().applied()).isFalse();
      assertThat(random.version()).isZero();
    }
  }

  @Test
  void its_snapshot_is_empty_and_others_are_rejected() {
    try (SearchStrategy random = random(3, 1)) {
      random.restore(random.snapshot());

      assertThat(random.snapshot().variables()).isEmpty();
      assertThatThrownBy(
              () -> random.restore(new PolicySnapshot(3, Map.of("embedding", new float[1]))))
          .hasMessageContaining("at most 0 architectures")
          .hasMessageContaining("embedding");
    }
  }

  private static SearchStrategy random(int nodes, long seed) {
    SearchSpace space = CellSpace.of(nodes);
    return Strategies.of(space, new CounterRandom(seed), new UniformSampling(space));
  }

  private static List<Architecture> architectures(int nodes, int count, long seed) {
    return random(nodes, seed).propose(0, count).stream()
        .map(SampledArchitecture::architecture)
        .toList();
  }
}
