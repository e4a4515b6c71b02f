package org.actornas.strategies.steering;

import static org.actornas.strategies.steering.StagedNetworks.COSTS;
import static org.actornas.strategies.steering.StagedNetworks.POLICY;
import static org.actornas.strategies.steering.StagedNetworks.SPACE;
import static org.actornas.strategies.steering.StagedNetworks.TERMS;
import static org.actornas.strategies.steering.StagedNetworks.atMost;
import static org.actornas.strategies.steering.StagedNetworks.samples;
import static org.actornas.strategies.steering.StagedNetworks.search;
import static org.actornas.strategies.steering.StagedNetworks.steered;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Constraint;
import org.actornas.runs.plan.StrategyName;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.UntriedProposals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** 5 % of the networks cost at most 65, one in a million at most 11, and the smallest costs 6. */
class SteeringTest {
  private static SearchStrategy random(Constraint bound) {
    return steered(StrategyName.RANDOM, POLICY, SPACE, bound, TERMS, 1);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"JAVA", "PYTHON", "DARTS", "DARTS_MIXTURE", "NAO_LSTM"},
      mode = EnumSource.Mode.EXCLUDE)
  void all_samples_meet_the_bound_although_larger_is_better(StrategyName name) {
    try (SearchStrategy strategy = steered(name, POLICY, SPACE, atMost(33), TERMS, 1)) {
      assertThat(search(strategy, 12, COSTS::of, COSTS::of, List.of()))
          .allMatch(one -> COSTS.of(one) <= 33);
      assertThat(strategy.best(100, 20))
          .hasSize(20)
          .allMatch(one -> COSTS.of(one.architecture()) <= 33);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 65, 200", "0, 11, 100", "0, 6, 1", "300, 999, 190", "50, 50, 150"})
  void rare_bounds_are_met_by_many_networks(double min, double max, int distinct) {
    try (SearchStrategy strategy = random(new Constraint("cost", min, max))) {
      List<Architecture> all = samples(strategy, 200);
      assertThat(Set.copyOf(all))
          .hasSizeGreaterThanOrEqualTo(distinct)
          .allMatch(one -> COSTS.of(one) >= min && COSTS.of(one) <= max);
      assertThat(strategy.propose(1_000_007, 1).get(0).architecture()).isEqualTo(all.get(7));
    }
  }

  @Test
  void repaired_networks_are_near_the_bound_and_not_shallow() {
    try (SearchStrategy strategy = random(atMost(33))) {
      List<Architecture> all = samples(strategy, 300);
      assertThat(all.stream().mapToDouble(COSTS::of).average().orElseThrow()).isGreaterThan(28);
      assertThat(all.stream().mapToInt(one -> one.decision(0) + 1).average().orElseThrow())
          .isGreaterThan(2);
    }
  }

  @Test
  void samples_stay_varied_if_nothing_seems_to_meet_the_bound() {
    try (SearchStrategy strategy = random(atMost(3))) {
      assertThat(Set.copyOf(samples(strategy, 50))).hasSizeGreaterThan(45);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {3, 0.3})
  void trials_correct_a_table_by_a_common_factor(double factor) {
    try (SearchStrategy strategy = random(atMost(50.5 * factor))) {
      search(strategy, 3, any -> 0, one -> factor * COSTS.of(one), List.of());
      assertThat(samples(strategy, 100).stream().mapToDouble(COSTS::of).max()).hasValue(50);
    }
  }

  @Test
  void a_fit_learns_sums_and_products_and_survives_a_restart() {
    SearchSpace sizes =
        new SearchSpace(
            IntStream.range(0, 6)
                .mapToObj(i -> new SearchSpace.Decision("d" + i, List.of(1, 2, 3, 4)))
                .toList());
    assertThatFitSteers(sizes, one -> IntStream.of(one.decisions()).sum(), 4);
    assertThatFitSteers(
        sizes,
        one ->
            IntStream.of(one.decisions()).reduce(1, (all, next) -> all * (next + 1) * (next + 1)),
        144);
  }

  private static void assertThatFitSteers(
      SearchSpace space, ToDoubleFunction<Architecture> cost, double bound) {
    try (SearchStrategy first =
            steered(StrategyName.RANDOM, POLICY, space, atMost(bound), List.of(), 1);
        SearchStrategy resumed =
            steered(StrategyName.RANDOM, POLICY, space, atMost(bound), List.of(), 1)) {
      search(first, 40, any -> 0, cost, List.of());
      resumed.restore(first.snapshot());
      assertThat(samples(resumed, 100)).isEqualTo(samples(first, 100));
      assertThat(samples(first, 100).stream().mapToDouble(cost).max()).hasValue(bound);
    }
  }

  @Test
  void a_program_goes_beyond_the_bound_only_for_lack_of_untried_networks() {
    try (SearchStrategy strategy = random(atMost(7))) {
      UntriedProposals untried =
          new UntriedProposals(
              new Untried(SPACE), List.of(), new CounterRandom(1), Replacement.NEIGHBOUR);
      assertThat(untried.from(strategy, 0, 8))
          .extracting(one -> COSTS.of(one.architecture()) <= 7)
          .startsWith(true, true, true, true, true, true)
          .endsWith(false);
    }
  }

  @Tag("integration")
  @Test
  void the_controller_learns_from_noisy_trials_of_repaired_networks() {
    assertThat(quality(StrategyName.ENAS_MEMORY)).isGreaterThan(1.2 * quality(StrategyName.RANDOM));
  }

  private static double quality(StrategyName name) {
    Random noise = new Random(1);
    try (SearchStrategy strategy = steered(name, POLICY, SPACE, atMost(65), TERMS, 1)) {
      search(
          strategy,
          200,
          one -> StagedNetworks.quality(one) + 3 * noise.nextGaussian(),
          COSTS::of,
          samples(strategy, 8));
      return samples(strategy, 50).stream()
          .mapToDouble(StagedNetworks::quality)
          .average()
          .orElseThrow();
    }
  }
}
