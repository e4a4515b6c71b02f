package org.actornas.strategies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.strategies.proposal.Baseline;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;
import org.hipparchus.stat.inference.MannWhitneyUTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Small searches with a known best architecture, for every strategy. */
class SearchStrategyTest {
  private static final SearchSpace CELLS = CellSpace.of(4);
  private static final Architecture BEST =
      CELLS.draw(new CounterRandom(99).at(CounterRandom.Purpose.ARCHITECTURE, 0));
  private static final int EVALUATIONS = 90;
  private static final int SEEDS = 20;
  private static final int FEW_SEEDS = 4;

  /**
   * Scores a point for each decision that matches {@code BEST}. Two adjacent matches score an extra
   * point, so that decisions interact.
   */
  private static double reward(Architecture architecture) {
    double reward = 0;
    boolean before = false;
    for (int step = 0; step < BEST.size(); step++) {
      boolean agrees = architecture.decision(step) == BEST.decision(step);
      reward += (agrees ? 1 : 0) + (agrees && before ? 1 : 0);
      before = agrees;
    }
    return reward;
  }

  /** A reward that is uncorrelated between architectures. */
  private static double noise(Architecture architecture) {
    return new CounterRandom(7)
        .at(CounterRandom.Purpose.DROPOUT, architecture.hashCode())
        .nextFloat();
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource(
      names = {"RANDOM", "JAVA", "PYTHON"},
      mode = EnumSource.Mode.EXCLUDE)
  void a_strategy_that_learns_finds_better_architectures_than_random_search(StrategyName name) {
    assertThatItBeatsRandomSearch(name, FEW_SEEDS, 0.02);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(
      names = {"RANDOM", "JAVA", "PYTHON"},
      mode = EnumSource.Mode.EXCLUDE)
  void a_strategy_that_learns_beats_random_search_with_many_seeds(StrategyName name) {
    assertThatItBeatsRandomSearch(name, SEEDS, 1e-4);
  }

  private static void assertThatItBeatsRandomSearch(StrategyName name, int seeds, double level) {
    double[] random = lastMeans(StrategyName.RANDOM, SEEDS, SearchStrategyTest::reward);
    double[] learned = lastMeans(name, seeds, SearchStrategyTest::reward);

    assertThat(mean(learned)).isGreaterThan(mean(random));
    assertThat(new MannWhitneyUTest().mannWhitneyUTest(learned, random)).isLessThan(level);
  }

  @Test
  void evolution_does_not_beat_random_search_where_there_is_nothing_to_learn() {
    no_strategy_beats_random_search_where_there_is_nothing_to_learn(StrategyName.EVOLUTION);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource(
      names = {"RANDOM", "JAVA", "PYTHON"},
      mode = EnumSource.Mode.EXCLUDE)
  void no_strategy_beats_random_search_where_there_is_nothing_to_learn(StrategyName name) {
    double[] random = lastMeans(StrategyName.RANDOM, SEEDS, SearchStrategyTest::noise);
    double[] learned = lastMeans(name, SEEDS, SearchStrategyTest::noise);

    assertThat(new MannWhitneyUTest().mannWhitneyUTest(learned, random)).isGreaterThan(0.001);
  }

  /** Returns the mean reward of the last third of the evaluations, for each seed. */
  private static double[] lastMeans(
      StrategyName name, int seeds, ToDoubleFunction<Architecture> reward) {
    return IntStream.range(0, seeds)
        .parallel()
        .mapToDouble(
            seed -> {
              try (SearchStrategy strategy = open(name, CELLS, seed)) {
                return Search.of(strategy, CELLS, reward).run(EVALUATIONS).stream()
                    .skip(EVALUATIONS * 2 / 3)
                    .mapToDouble(reward)
                    .average()
                    .orElseThrow();
              }
            })
        .toArray();
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).average().orElseThrow();
  }

  @Test
  void pnas_extends_the_cells_of_one_round_in_the_next() {
    try (SearchStrategy strategy = open(StrategyName.PNAS, CELLS, 1)) {
      List<Architecture> all =
          Search.of(strategy, CELLS, SearchStrategyTest::reward).run(4 * Pnas.BEAM);

      for (int node = 2; node < 4; node++) {
        int before = 2 * node - 1;
        List<Architecture> round = all.subList(node * Pnas.BEAM, (node + 1) * Pnas.BEAM);
        assertThat(round.stream().map(one -> one.first(before)))
            .isSubsetOf(
                all.subList((node - 1) * Pnas.BEAM, node * Pnas.BEAM).stream()
                    .map(one -> one.first(before))
                    .toList());
        assertThat(round.stream().map(one -> one.first(before + 2))).doesNotHaveDuplicates();
      }
    }
  }

  @Test
  void the_cell_of_a_mixture_has_the_strongest_pair_of_each_node() {
    try (SearchStrategy strategy = open(StrategyName.DARTS_MIXTURE, CELLS, 1)) {
      Search.of(strategy, CELLS, SearchStrategyTest::reward).run(EVALUATIONS);

      assertThat(strategy.mixture()).hasSize(4 * (1 + 6));
      assertThat(strategy.best(0, 1).get(0).architecture()).isEqualTo(BEST);
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"JAVA", "PYTHON"},
      mode = EnumSource.Mode.EXCLUDE)
  void a_restored_strategy_goes_on_as_if_it_had_never_stopped(StrategyName name) {
    try (SearchStrategy whole = open(name, CELLS, 3);
        SearchStrategy resumed = open(name, CELLS, 3)) {
      Search search = Search.of(whole, CELLS, SearchStrategyTest::reward);
      search.run(60);
      PolicySnapshot saved = whole.snapshot();
      resumed.restore(saved);

      assertThat(resumed.snapshot()).isEqualTo(saved);
      assertThat(search.on(resumed).run(20)).isEqualTo(search.run(20));
      assertThat(resumed.version()).isEqualTo(whole.version());
    }
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource(
      names = {"JAVA", "PYTHON", "DARTS_MIXTURE"},
      mode = EnumSource.Mode.EXCLUDE)
  void proposals_belong_to_a_search_space_with_conditions(StrategyName name) {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("layers", List.of(0, 1, 2)),
                new Decision("units", List.of(1, 2, 3), List.of(new Condition(0, Set.of(1, 2)))),
                new Decision("dropout", List.of(1, 2), List.of(new Condition(1, Set.of(1, 2)))),
                new Decision("activation", List.of("tanh", "relu"))));
    try (SearchStrategy strategy = open(name, space, 1)) {
      List<Architecture> proposed =
          Search.of(strategy, space, architecture -> architecture.decision(1)).run(100);

      assertThat(proposed)
          .allSatisfy(each -> assertThatCode(() -> space.require(each)).doesNotThrowAnyException());
    }
  }

  @Test
  void the_best_architectures_of_a_population_come_first() {
    try (SearchStrategy strategy = open(StrategyName.EVOLUTION, CELLS, 1)) {
      Search.of(strategy, CELLS, SearchStrategyTest::reward).run(100);

      List<Double> rewards =
          strategy.best(1_000, 5).stream().map(each -> reward(each.architecture())).toList();

      assertThat(rewards).isSortedAccordingTo((a, b) -> Double.compare(b, a));
      assertThat(strategy.best(1_000, 100)).hasSize(100);
    }
  }

  private static SearchStrategy open(StrategyName name, SearchSpace space, long seed) {
    PolicySettings settings =
        new PolicySettings(
            16,
            5,
            2.5f,
            0.1f,
            0.03f,
            new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
            new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 0.1f));
    return Strategies.open(
        name,
        settings,
        space,
        Objectives.REWARD,
        /* revisits= */ false,
        new CounterRandom(seed),
        SessionSettings.singleThreaded());
  }

  /** A search that evaluates one architecture at a time. */
  private static final class Search {
    private final SearchStrategy strategy;
    private final SearchSpace space;
    private final ToDoubleFunction<Architecture> reward;
    private Baseline baseline;
    private long evaluated;

    private Search(
        SearchStrategy strategy,
        SearchSpace space,
        ToDoubleFunction<Architecture> reward,
        Baseline baseline,
        long evaluated) {
      this.strategy = strategy;
      this.space = space;
      this.reward = reward;
      this.baseline = baseline;
      this.evaluated = evaluated;
    }

    static Search of(
        SearchStrategy strategy, SearchSpace space, ToDoubleFunction<Architecture> reward) {
      return new Search(strategy, space, reward, Baseline.empty(0.9f), 0);
    }

    Search on(SearchStrategy other) {
      return new Search(other, space, reward, baseline, evaluated);
    }

    /** Returns the loss that results from each possible change to a single decision. */
    private List<Double> gradients(Architecture architecture) {
      List<Double> gradients = new ArrayList<>();
      for (int step = 0; step < space.size(); step++) {
        for (int choice = 0; choice < space.choices(step); choice++) {
          int[] changed = architecture.decisions();
          changed[step] = choice;
          gradients.add(-reward.applyAsDouble(space.architecture(changed)));
        }
      }
      return gradients;
    }

    /** The same for each node of a cell, and each pair of a parent and an activation. */
    private List<Double> pairGradients(Architecture architecture) {
      List<Double> gradients = new ArrayList<>();
      for (int step = 0; step < space.size(); step += 2) {
        for (int pair = 0; pair < Math.max(1, step / 2) * 4; pair++) {
          int[] changed = architecture.decisions();
          changed[Math.max(0, step - 1)] = pair / 4;
          changed[step] = pair % 4;
          gradients.add(-reward.applyAsDouble(space.architecture(changed)));
        }
      }
      return gradients;
    }

    List<Architecture> run(int evaluations) {
      List<Architecture> all = new ArrayList<>();
      for (int i = 0; i < evaluations; i++) {
        List<Architecture> proposed =
            strategy.propose(evaluated++, 1).stream()
                .map(SampledArchitecture::architecture)
                .toList();
        double earned = reward.applyAsDouble(proposed.get(0));
        baseline = baseline.next(earned);
        strategy.learn(
            new Results(
                proposed,
                List.of(Report.of(earned, List.of())),
                List.of(baseline.advantage(earned)),
                Optional.empty(),
                List.of(
                    strategy.mixture().isEmpty()
                        ? gradients(proposed.get(0))
                        : pairGradients(proposed.get(0))),
                1),
            all.subList(Math.max(0, all.size() - 20), all.size()));
        all.addAll(proposed);
      }
      return all;
    }
  }
}
