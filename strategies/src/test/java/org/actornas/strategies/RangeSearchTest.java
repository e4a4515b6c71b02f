package org.actornas.strategies;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.strategies.proposal.Guidance;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.UntriedProposals;
import org.actornas.tensorflow.SessionSettings;
import org.hipparchus.stat.StatUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches of ranges, asked as the controller asks them. */
class RangeSearchTest {

  private static final NumberRange UNIT = NumberRange.real(0, 1, false);
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("x", UNIT, List.of()),
              new Decision("y", UNIT, List.of()),
              new Decision(
                  "unused",
                  NumberRange.integer(1, 999, true),
                  List.of(new Condition(0, Set.of(8, 9))))));
  private static final Objective SIZE = new Objective("size", Objective.Goal.MIN, -1);
  private static final Objectives BOTH =
      new Objectives(Objective.REWARD, Objectives.Span.SEARCH, List.of(SIZE), List.of());
  private static final Objectives BOUNDED =
      new Objectives(
          Objective.REWARD,
          Objectives.Span.SEARCH,
          List.of(),
          List.of(new Constraint("size", 0, 0.3)));

  private final CounterRandom random = new CounterRandom(1);
  private final Untried untried = new Untried(SPACE);

  private static double x(Architecture one) {
    return UNIT.position(one.decision(0));
  }

  /** The best reward is at x = 0.7 and y = 0.2, and the size is x. */
  private static Report bowl(Architecture one) {
    return SIZE.report(
        x(one), -Math.pow(x(one) - 0.7, 2) - Math.pow(UNIT.position(one.decision(1)) - 0.2, 2));
  }

  private SearchStrategy open(StrategyName name, Objectives objectives) {
    return Strategies.open(
        name,
        new PolicySettings(
            8,
            1,
            10,
            0.1f,
            0.03f,
            new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
            new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 0.1f)),
        SPACE,
        objectives,
        /* revisits= */ false,
        random,
        SessionSettings.singleThreaded());
  }

  private List<Architecture> ask(SearchStrategy strategy, int count) {
    return new UntriedProposals(untried, List.of(), random, Replacement.NEIGHBOUR)
        .from(strategy, untried.tried(), count).stream()
            .map(SampledArchitecture::architecture)
            .toList();
  }

  private Trial tell(
      SearchStrategy strategy, Architecture one, Function<Architecture, Report> program) {
    SPACE.require(one);
    untried.remove(one);
    Report report = program.apply(one);
    var _ =
        strategy.learn(
            new Results(
                List.of(one),
                List.of(report),
                List.of(report.reward() + 0.15),
                Optional.empty(),
                List.of(),
                1),
            List.of(one));
    return Trial.of(untried.tried(), one, report);
  }

  private List<Trial> run(
      SearchStrategy strategy, int trials, Function<Architecture, Report> program) {
    return IntStream.range(0, trials)
        .mapToObj(i -> tell(strategy, ask(strategy, 1).get(0), program))
        .toList();
  }

  private Ranking predicted(Objectives objectives, Function<Architecture, Report> program) {
    try (SearchStrategy strategy = open(StrategyName.PREDICTOR, objectives)) {
      return objectives.rank(run(strategy, 40, program));
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"DARTS", "DARTS_MIXTURE", "JAVA", "PYTHON"},
      mode = EnumSource.Mode.EXCLUDE)
  void each_strategy_searches_ranges_with_trade_offs_and_is_restored_exactly(StrategyName name) {
    try (SearchStrategy whole = open(name, BOTH);
        SearchStrategy resumed = open(name, BOTH)) {
      List<Trial> trials = run(whole, 35, RangeSearchTest::bowl);
      resumed.restore(whole.snapshot());

      assertThat(trials.stream().map(one -> x(one.architecture())).distinct())
          .hasSizeGreaterThan(15);
      assertThat(ask(resumed, 3)).isEqualTo(ask(whole, 3));
    }
  }

  @Test
  void the_predictor_finds_an_optimum_beside_diverged_trainings() {
    assertThat(
            predicted(
                    Objectives.REWARD, one -> x(one) < 0.2 ? bowl(one).rewarded(-1e30) : bowl(one))
                .bestValue())
        .isGreaterThan(-3e-4);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_predictor_avoids_where_trials_fail_or_are_stopped(boolean fails) {
    Report bad = fails ? Report.failed("no memory") : SIZE.report(0, 99).asLast();
    Ranking ranking = predicted(Objectives.REWARD, one -> x(one) < 0.55 ? bad : bowl(one));

    assertThat(ranking.all().stream().filter(one -> !one.report().isComplete()))
        .hasSizeLessThan(14);
    assertThat(ranking.bestValue()).isGreaterThan(-1e-3);
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, -1e6})
  void scattered_failures_and_spikes_do_not_hide_the_optimum(double mishap) {
    assertThat(
            predicted(
                    Objectives.REWARD,
                    one -> untried.tried() % 5 == 0 ? bowl(one).rewarded(mishap) : bowl(one))
                .bestValue())
        .isGreaterThan(-1e-5);
  }

  @Test
  void a_mild_spike_is_removed_and_a_region_of_failures_stays() {
    Random draws = new Random(1);
    List<Member> results =
        Stream.generate(() -> SPACE.draw(draws))
            .limit(80)
            .map(
                one ->
                    Member.of(
                        one,
                        x(one) < 0.3 ? Report.failed("no memory") : bowl(one),
                        List.of(),
                        Objectives.REWARD))
            .collect(Collectors.toCollection(ArrayList::new));
    Member spike =
        Member.of(
            Architecture.of(UNIT.level(0.6), UNIT.level(0.3), 0),
            Report.of(-0.5, List.of()),
            List.of(),
            Objectives.REWARD);
    results.add(spike);
    assertThat(new OutlierFilter(new Models(SPACE)).removedFrom(results))
        .doesNotContain(spike)
        .containsAll(results.stream().filter(one -> x(one.architecture()) < 0.25).toList())
        .hasSizeGreaterThan(70);
  }

  @Tag("integration")
  @Test
  void a_long_search_gets_through_the_ripples_of_ackley_s_function() {
    SearchSpace wide =
        new SearchSpace(
            IntStream.range(0, 10).mapToObj(i -> new Decision("x" + i, UNIT, List.of())).toList());
    Explorer search = new PredictorSearch(wide, Objectives.REWARD, false, false);
    Random draws = new Random(1);
    List<Member> population = List.of();
    for (int trial = 0; trial < 280; trial++) {
      Architecture one = search.explore(population).apply(draws);
      double[] z =
          IntStream.of(one.decisions()).mapToDouble(level -> UNIT.position(level) - 0.33).toArray();
      double waves = DoubleStream.of(z).map(x -> Math.cos(40 * Math.PI * x)).sum() / z.length;
      double reward =
          20 * Math.expm1(-4 * Math.sqrt(StatUtils.sumSq(z) / z.length)) + Math.exp(waves) - Math.E;
      population =
          search.add(
              population,
              Member.of(one, Report.of(reward, List.of()), List.of(), Objectives.REWARD));
    }
    // the best local optimum is at -1.16
    assertThat(Collections.max(population, Member.WORST_FIRST).reward()).isGreaterThan(-1);
  }

  @Test
  void curves_tell_where_slow_starters_end_and_survive_a_checkpoint() {
    Random draws = new Random(1);
    // a larger x starts worse and ends better, and those above 0.5 were stopped
    List<Member> results =
        Stream.generate(() -> SPACE.draw(draws))
            .limit(40)
            .map(
                one ->
                    Member.of(
                        one,
                        x(one) > 0.5
                            ? Report.of(-x(one), List.of()).asLast()
                            : Report.of(x(one), List.of()),
                        List.of(-x(one)),
                        Objectives.REWARD))
            .toList();
    double[] ratings =
        new RewardPredictor(SPACE, Objectives.REWARD)
            .rating(results, List.of(), draws)
            .apply(
                Stream.of(0.45, 0.6)
                    .map(x -> Architecture.of(UNIT.level(x), UNIT.level(0.5), 0))
                    .toList());
    assertThat(ratings[1]).isGreaterThan(ratings[0]);
    PopulationFormat format = new PopulationFormat(SPACE, Objectives.REWARD);
    assertThat(format.read(format.write(results), 99)).isEqualTo(results);
  }

  @Test
  void the_predictor_goes_to_the_bound_of_a_constraint() {
    assertThat(predicted(BOUNDED, RangeSearchTest::bowl).bestValue()).isBetween(-0.165, -0.1599);
  }

  @Test
  void evolution_keeps_to_a_constraint() {
    try (SearchStrategy strategy = open(StrategyName.EVOLUTION, BOUNDED)) {
      assertThat(
              run(strategy, 100, RangeSearchTest::bowl).stream()
                  .skip(50)
                  .filter(one -> BOUNDED.accepts(one.result())))
          .hasSizeGreaterThan(30);
    }
  }

  @Test
  void the_predictor_spreads_over_the_front() {
    List<Ranking.Entry> front = predicted(BOTH, RangeSearchTest::bowl).front();

    assertThat(front).hasSizeGreaterThan(20);
    assertThat(front.stream().map(one -> (int) (10 * x(one.architecture()))))
        .contains(0, 1, 2, 3, 4, 5, 6);
  }

  @Test
  void the_predictor_keeps_few_results_and_among_them_the_best() {
    try (SearchStrategy whole = open(StrategyName.PREDICTOR, Objectives.REWARD);
        SearchStrategy resumed = open(StrategyName.PREDICTOR, Objectives.REWARD)) {
      Random draws = new Random(1);
      List<Trial> trials =
          IntStream.range(0, 2000)
              .mapToObj(i -> tell(whole, SPACE.draw(draws), RangeSearchTest::bowl))
              .toList();
      resumed.restore(whole.snapshot());

      assertThat(whole.snapshot().variables().get("rewards")).hasSizeBetween(150, 200);
      assertThat(whole.best(0, 20).stream().map(SampledArchitecture::architecture))
          .containsExactlyElementsOf(
              Objectives.REWARD.rank(trials).best(20).stream()
                  .map(Ranking.Entry::architecture)
                  .toList());
      assertThat(ask(resumed, 2)).isEqualTo(ask(whole, 2));
    }
  }

  @Test
  void the_predictor_keeps_both_ends_of_a_long_front() {
    try (SearchStrategy strategy = open(StrategyName.PREDICTOR, BOTH)) {
      Random draws = new Random(1);
      List<Ranking.Entry> front =
          BOTH.rank(
                  IntStream.range(0, 800)
                      .mapToObj(
                          i ->
                              tell(strategy, SPACE.draw(draws), one -> SIZE.report(x(one), x(one))))
                      .toList())
              .front();

      assertThat(strategy.best(0, 200).stream().map(SampledArchitecture::architecture))
          .contains(front.get(0).architecture(), front.get(799).architecture());
    }
  }

  @Test
  void a_stopped_trial_without_the_number_does_not_count_against_a_constraint() {
    Random draws = new Random(1);
    List<Member> results =
        Stream.generate(() -> SPACE.draw(draws))
            .limit(40)
            .map(
                one ->
                    Member.of(
                        one,
                        x(one) < 0.35 ? Report.of(0, List.of()).asLast() : bowl(one),
                        List.of(),
                        BOUNDED))
            .toList();
    List<Architecture> small = List.of(Architecture.of(UNIT.level(0.2), UNIT.level(0.5), 0));

    assertThat(
            new RewardPredictor(SPACE, BOUNDED).rating(results, List.of(), draws).apply(small)[0])
        .isGreaterThan(-8);
  }

  @Test
  void workers_get_different_architectures_even_if_repeats_are_allowed() {
    try (SearchStrategy strategy = open(StrategyName.PREDICTOR, Objectives.REWARD)) {
      List<Architecture> running = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        running.add(
            new Guidance(List.of(), running, Optional.empty(), List.of())
                .proposals(strategy, i, 1)
                .get(0)
                .architecture());
      }

      assertThat(running.stream().map(one -> (int) (4 * x(one)))).contains(0, 1, 2, 3);
    }
  }
}
