package org.actornas.search.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Allowance;
import org.actornas.analysis.evidence.Provenance;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.measure.Answers.Answer;
import org.actornas.analysis.measure.Comparison;
import org.actornas.analysis.measure.MeasureSettings;
import org.actornas.analysis.measure.StudyFindings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.strategies.proposal.UntriedProposals;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs many studies of real strategies on a simulated problem, and counts the verdicts. Each choice
 * adds to an architecture's loss. Shared weights add more for a choice that they have seldom
 * trained.
 */
@Tag("integration")
class PlaceboTest {
  private static final int STUDIES = 100;
  private static final int SEEDS = 8;
  private static final int STEPS = 30;
  private static final int FINAL_SAMPLES = 4;
  private static final int DECISIONS = 10;
  private static final int CHOICES = 4;
  private static final SearchSpace SPACE =
      new SearchSpace(
          IntStream.range(0, DECISIONS)
              .mapToObj(step -> new SearchSpace.Decision("d" + step, List.<Object>of(0, 1, 2, 3)))
              .toList());

  /** Strategies that learn nothing from the results. */
  enum Placebo {
    /** Draws at random, but keeps its results, as a user's strategy does. */
    DRAWS,
    /** Stays beside one arbitrary architecture, on which the shared weights then specialize. */
    REPEATS,
    /** Evolution that receives noise in place of its rewards. */
    LEARNS_NOISE,
    /** Draws five architectures, and then only repeats the best one. */
    REPLAYS
  }

  private record Own(BiFunction<List<Member>, RandomGenerator, Architecture> proposals)
      implements Explorer {
    @Override
    public int capacity() {
      return STEPS;
    }

    @Override
    public Function<RandomGenerator, Architecture> explore(List<Member> population) {
      return random -> proposals.apply(population, random);
    }
  }

  private final SplittableRandom chance = new SplittableRandom(1);
  private boolean sharesWeights = true;
  private boolean endsWithProposals = true;
  private Replacement replacement = Replacement.RANDOM;
  private int studied;
  private final PolicySettings policy;

  PlaceboTest() throws InvalidConfigException {
    policy = new ConfigSources().resolve().settings().policy();
  }

  @ParameterizedTest
  @EnumSource(names = "REPLAYS", mode = EnumSource.Mode.EXCLUDE) // it does choose the best of five
  void with_shared_weights_a_placebo_wins_at_most_one_study_in_twenty(Placebo placebo) {
    assertThat(wins(STUDIES, seed -> run(placebo, seed))).isLessThanOrEqualTo(STUDIES / 20);
  }

  @ParameterizedTest
  @EnumSource
  void without_shared_weights_a_placebo_wins_at_most_one_study_in_twenty(Placebo placebo) {
    sharesWeights = false;

    assertThat(wins(STUDIES, seed -> run(placebo, seed))).isLessThanOrEqualTo(STUDIES / 20);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_strategy_that_learns_wins_most_studies(boolean shares) {
    sharesWeights = shares;

    assertThat(wins(20, seed -> run("climber", own(PlaceboTest::climb), seed, false)))
        .isGreaterThan(10);
  }

  @Test
  void a_placebo_would_win_with_the_neighbours_of_its_repetitions() {
    sharesWeights = false;
    replacement = Replacement.NEIGHBOUR;

    assertThat(wins(20, seed -> run(Placebo.REPLAYS, seed))).isGreaterThan(10);
  }

  @Test
  void a_placebo_would_win_with_its_best_results_as_final_samples() {
    endsWithProposals = false;

    assertThat(wins(20, seed -> run(Placebo.DRAWS, seed))).isGreaterThan(4);
  }

  @Test
  void a_placebo_that_repeats_itself_leads_under_its_own_shared_weights() {
    assertThat(study(seed -> run(Placebo.REPEATS, seed)).comparisons())
        .anyMatch(one -> !one.criterion().decides() && one.outcome() == Comparison.Outcome.BETTER);
  }

  private long wins(int studies, IntFunction<RunEvidence> rival) {
    return Stream.generate(() -> study(rival))
        .limit(studies)
        .filter(PlaceboTest::hasWinner)
        .count();
  }

  private static boolean hasWinner(StudyFindings study) {
    return study.verdict().stream().anyMatch(sentence -> sentence.endsWith("So it is better."))
        || study.answers().stream()
            .flatMap(all -> all.strategies().stream())
            .anyMatch(
                one -> one.betterShared() == Answer.YES || one.betterFromScratch() == Answer.YES);
  }

  private StudyFindings study(IntFunction<RunEvidence> rival) {
    studied++;
    List<RunEvidence> runs = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      runs.add(run("random", open(StrategyName.RANDOM), seed, false));
      runs.add(rival.apply(seed));
    }
    return StudyFindings.of(runs, new MeasureSettings(1, 1));
  }

  private SearchStrategy open(StrategyName name) {
    return Strategies.open(
        name,
        policy,
        SPACE,
        Objectives.REWARD,
        true,
        new CounterRandom(chance.nextLong()),
        SessionSettings.singleThreaded());
  }

  private static Architecture climb(List<Member> results, RandomGenerator random) {
    return results.size() < 5 ? SPACE.draw(random) : SPACE.mutate(best(results), random);
  }

  private static Architecture best(List<Member> results) {
    return Collections.max(results, Comparator.comparingDouble(Member::reward)).architecture();
  }

  private SearchStrategy own(BiFunction<List<Member>, RandomGenerator, Architecture> proposals) {
    return Strategies.of(SPACE, new CounterRandom(chance.nextLong()), new Own(proposals));
  }

  private RunEvidence run(Placebo placebo, int seed) {
    Architecture favourite = SPACE.draw(chance);
    SearchStrategy strategy =
        switch (placebo) {
          case DRAWS -> own((results, random) -> SPACE.draw(random));
          case REPEATS -> own((results, random) -> SPACE.mutate(favourite, random));
          case REPLAYS ->
              own((results, random) -> results.size() < 5 ? SPACE.draw(random) : best(results));
          case LEARNS_NOISE -> open(StrategyName.EVOLUTION);
        };
    return run("placebo", strategy, seed, placebo == Placebo.LEARNS_NOISE);
  }

  private RunEvidence run(String name, SearchStrategy strategy, int seed, boolean getsNoise) {
    try (strategy) {
      Untried untried = new Untried(SPACE);
      UntriedProposals proposals =
          new UntriedProposals(
              untried, List.of(), new CounterRandom(seed + 100L * studied), replacement);
      int[][] trained = new int[DECISIONS][CHOICES];
      List<Trial> trials = new ArrayList<>();
      for (int step = 0; step < STEPS; step++) {
        Architecture next =
            (sharesWeights ? strategy.propose(step, 1) : proposals.from(strategy, step, 1))
                .get(0)
                .architecture();
        untried.remove(next);
        IntStream.range(0, DECISIONS)
            .forEach(decision -> trained[decision][next.decision(decision)]++);
        double reward = reward(next);
        trials.add(trial(Phase.CONTROLLER, step, next, reward));
        strategy.learn(
            new Results(
                List.of(next),
                List.of(getsNoise ? chance.nextDouble() : reward),
                List.of(0.0),
                Optional.empty()),
            List.of());
      }
      Objectives objectives =
          new Objectives(
              Objective.REWARD, sharesWeights ? Objectives.Span.STAGE : Objectives.Span.SEARCH);
      return new RunEvidence(
              new RunEvidence.Search(
                  name + seed,
                  name,
                  Optional.empty(),
                  seed,
                  new Provenance("", Map.of(), "", Map.of())),
              new SearchTerms(SPACE, objectives, "cell", "training from scratch"),
              sharesWeights ? closingTrials(strategy, trained) : trials,
              List.of(),
              List.of(),
              RunEvidence.Traces.NONE,
              new ReportAdditions() {})
          .within(new Allowance(STEPS, FINAL_SAMPLES, false, 1));
    }
  }

  /** Scores the final samples under the shared weights, and retrains the best one. */
  private List<Trial> closingTrials(SearchStrategy strategy, int[][] trained) {
    if (endsWithProposals) {
      strategy.endWithProposals();
    }
    List<Trial> trials = new ArrayList<>();
    for (Architecture cell :
        strategy.best(STEPS, FINAL_SAMPLES).stream()
            .map(SampledArchitecture::architecture)
            .distinct()
            .toList()) {
      double untrained =
          IntStream.range(0, DECISIONS)
              .mapToDouble(decision -> 2 - 2.0 * trained[decision][cell.decision(decision)] / STEPS)
              .sum();
      trials.add(trial(Phase.DERIVATION, trials.size(), cell, reward(cell) - untrained));
    }
    Trial best = Collections.max(trials, Comparator.comparingDouble(Trial::reward));
    trials.add(
        trial(Phase.RETRAINING, best.step(), best.architecture(), reward(best.architecture())));
    return trials;
  }

  private double reward(Architecture cell) {
    return 0.3 * chance.nextGaussian() - IntStream.of(cell.decisions()).sum();
  }

  private static Trial trial(Phase stage, long step, Architecture cell, double reward) {
    return new Trial(
        new Trial.Position(stage, 1, step),
        cell,
        Report.of(reward, List.of()),
        new Trial.Origin(0, "", 0, 0));
  }
}
