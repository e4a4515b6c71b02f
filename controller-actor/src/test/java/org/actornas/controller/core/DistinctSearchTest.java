package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.runs.results.Metric;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.StartingPoint;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Duplicates, repeats and early results in a search by program. */
class DistinctSearchTest {
  /** It has (1 + 2 * 4) * 3 = 27 architectures. */
  static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("layers", List.of(0, 1, 2)),
              new Decision("units", List.of(1, 2, 3, 4), List.of(new Condition(0, Set.of(1, 2)))),
              new Decision("rate", List.of(1, 2, 3))));

  static List<Double> sum(Architecture architecture) {
    return List.of((double) IntStream.of(architecture.decisions()).sum());
  }

  static SearchStrategy open(StrategyName name) {
    return Strategies.open(
        name,
        new PolicySettings(
            8,
            1,
            10,
            0.1f,
            0.5f,
            new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
            new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 0)),
        SPACE,
        Objectives.REWARD,
        /* revisits= */ false,
        new CounterRandom(1),
        SessionSettings.singleThreaded());
  }

  static TableSearch random(Function<Architecture, List<Double>> rewards) {
    return new TableSearch(SPACE, open(StrategyName.RANDOM), rewards);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"DARTS", "DARTS_MIXTURE", "JAVA", "PYTHON"})
  void each_strategy_evaluates_each_architecture_once_and_then_ends(StrategyName name) {
    try (SearchStrategy strategy = open(name)) {
      TableSearch search = new TableSearch(SPACE, strategy, DistinctSearchTest::sum);
      search.workers = 8;

      assertThat(search.play().architectures()).hasSize(27).doesNotHaveDuplicates();
      assertThat(search.architectures()).allSatisfy(SPACE::require);
      assertThat(search.epochs).hasSize(3);
      assertThat(search.best().architecture()).isEqualTo(Architecture.of(2, 3, 2));
    }
  }

  @Test
  void a_strategy_that_insists_gets_the_neighbours_of_its_proposal_first() {
    Architecture favourite = Architecture.of(2, 2, 1);
    Explorer stubborn =
        new Explorer() {
          @Override
          public int capacity() {
            return 0;
          }

          @Override
          public Function<RandomGenerator, Architecture> explore(List<Member> population) {
            return random -> favourite;
          }
        };
    TableSearch search =
        new TableSearch(
            SPACE, Strategies.of(SPACE, new CounterRandom(1), stubborn), DistinctSearchTest::sum);
    search.perStep = 4;

    assertThat(search.play().architectures()).hasSize(27).doesNotHaveDuplicates();
    assertThat(search.architectures().subList(0, 4))
        .startsWith(favourite)
        .allMatch(
            one -> IntStream.range(0, 3).anyMatch(i -> one.decision(i) == favourite.decision(i)));
  }

  @Test
  void a_resumed_search_repeats_neither_finished_nor_running_architectures() {
    TableSearch search = random(DistinctSearchTest::sum);
    search.workers = 3;
    search.play(13);

    assertThat(search.play().architectures()).hasSize(27).doesNotHaveDuplicates();
    search.epochCount = 20;
    assertThat(search.play().history).hasSize(27);
    assertThat(search.epochs).hasSize(3);
    assertThat(search.best().reward()).isEqualTo(7);
  }

  @Test
  void a_resumed_search_with_nothing_left_tries_its_failed_architectures_again() {
    Set<Integer> broken = new HashSet<>(Set.of(2));
    TableSearch search =
        random(one -> broken.contains(one.decision(0)) ? List.of(Double.NaN) : sum(one));
    assertThat(search.play().best().reward()).isEqualTo(6);

    broken.clear();

    assertThat(search.play().history).hasSize(27 + 12);
    assertThat(search.best().reward()).isEqualTo(7);
  }

  @Test
  void an_outdated_failure_is_tried_again_in_the_middle_of_a_search() {
    Iterator<Double> first = List.of(Double.NaN).iterator();
    TableSearch search = random(one -> first.hasNext() ? List.of(first.next()) : sum(one));
    search.play(5);

    search.isOutdated = Report::hasFailed;

    assertThat(search.play().history).hasSize(27 + 1);
  }

  @Test
  void without_a_number_of_repeats_the_strategy_may_repeat_itself() {
    TableSearch search = random(DistinctSearchTest::sum);
    search.repeats = 0;

    assertThat(search.play().history).hasSize(100);
  }

  @Test
  void repeats_count_by_their_mean_for_the_best_and_for_the_strategy() {
    Architecture lucky = Architecture.of(0, 0, 0);
    Iterator<Double> luck = List.of(9.0, 0.0, 3.0).iterator();
    TableSearch search = random(one -> one.equals(lucky) ? List.of(luck.next()) : sum(one));
    search.repeats = 3;
    search.perStep = 2;

    assertThat(search.play().history).hasSize(3 * 27);
    assertThat(search.best().reward()).isEqualTo(7);
    List<Double> learned = new ArrayList<>();
    search.learned.stream()
        .filter(results -> results.architectures().contains(lucky))
        .forEach(
            results ->
                learned.add(
                    results.reports().get(results.architectures().indexOf(lucky)).reward()));
    assertThat(learned).containsExactly(4.0);
  }

  @Test
  void a_stopped_architecture_is_not_repeated_and_does_not_win_by_its_early_reward() {
    // each architecture overfits: its early reward is above all final ones
    TableSearch search = random(one -> List.of(100 + sum(one).get(0), sum(one).get(0)));
    search.repeats = 2;
    search.play(11);
    search.play();

    List<Report> reports = search.history.stream().map(Trial::result).toList();
    long stopped = reports.stream().filter(Report::stopped).count();
    assertThat(stopped).isPositive();
    assertThat(reports).hasSize((int) (stopped + 2 * (27 - stopped)));
    assertThat(search.best().reward()).isEqualTo(7);
    assertThat(Metric.BEST_REWARD.of(search.epochs.get(2))).isEqualTo(7.0);
    assertThat(Metric.MEAN_REWARD.of(search.epochs.get(0)).doubleValue()).isLessThanOrEqualTo(7);
  }

  @ParameterizedTest
  @EnumSource(names = {"EVOLUTION", "DIFFERENTIAL_EVOLUTION", "PREDICTOR"})
  void a_population_prefers_complete_results_also_after_a_checkpoint(StrategyName name) {
    try (SearchStrategy strategy = open(name);
        SearchStrategy restored = open(name)) {
      TableSearch search =
          new TableSearch(SPACE, strategy, one -> List.of(100 + sum(one).get(0), sum(one).get(0)));
      search.epochCount = 2;
      search.play();
      restored.restore(strategy.snapshot());

      assertThat(search.history).anyMatch(line -> line.result().stopped());
      assertThat(sum(restored.best(0, 1).get(0).architecture()))
          .containsExactly(search.best().reward());
      assertThat(restored.snapshot().variables()).containsKey("stops");
    }
  }

  private static StartingPoint point(int... levels) {
    Architecture architecture = Architecture.of(levels);
    return new StartingPoint(
        SPACE,
        SPACE.choicesOf(architecture),
        architecture,
        SPACE.size(),
        Optional.empty(),
        "",
        false);
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"DARTS", "DARTS_MIXTURE", "JAVA", "PYTHON"})
  void starting_points_run_first_and_once(StrategyName name) {
    try (SearchStrategy strategy = open(name)) {
      TableSearch search = new TableSearch(SPACE, strategy, DistinctSearchTest::sum);
      search.workers = 2;
      search.perStep = 2;
      search.startWith = List.of(point(2, 1, 0), point(2, 1, 0), point(0, 0, 2), point(1, 3, 1));

      assertThat(search.play(1).play().architectures())
          .startsWith(Architecture.of(2, 1, 0), Architecture.of(0, 0, 2), Architecture.of(1, 3, 1))
          .hasSize(27)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void a_translated_checkpoint_runs_its_open_trials_with_their_new_levels() {
    TableSearch search = random(DistinctSearchTest::sum);
    search.startWith = List.of(point(0, 0, 0));
    search.saved = search.play(0).saved.map(old -> old.translated(any -> Architecture.of(2, 1, 1)));

    assertThat(search.saved.orElseThrow().awaitsUpdate(0)).isTrue();
    assertThat(search.play(1).architectures()).containsExactly(Architecture.of(2, 1, 1));
  }
}
