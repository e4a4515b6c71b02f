package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportanceTest {
  private static final List<Condition> WITH_SGD = List.of(new Condition(1, Set.of(0)));
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("lr", NumberRange.real(1e-5, 1e-1, true), List.of()),
              new Decision("optimizer", List.of("sgd", "adam")),
              new Decision("momentum", NumberRange.real(0, 1, false), WITH_SGD),
              new Decision("idle", NumberRange.real(0, 1, false), List.of()),
              new Decision("idle flag", List.of(true, false), WITH_SGD),
              new Decision("idle name", List.of("a", "b", "c", "d"))));

  private static double at(Architecture one, int step) {
    return SPACE.levels(step).position(one.decision(step));
  }

  private static double reward(Architecture one) {
    return -6 * Math.pow(at(one, 0) - 0.6, 2) + (one.decision(1) == 0 ? at(one, 2) : 0);
  }

  /** Mostly mutates the best trial, so that its idle values go with good rewards. */
  private static List<Trial> climb(int trials, long seed, ToDoubleFunction<Architecture> reward) {
    Random random = new Random(seed);
    Ranking ranking = new Ranking(Objectives.REWARD);
    List<Trial> history = new ArrayList<>();
    for (int step = 0; step < trials; step++) {
      Architecture next =
          step < 15
              ? SPACE.draw(random)
              : SPACE.mutate(
                  SPACE.mutate(ranking.best().orElseThrow().architecture(), random), random);
      Report report =
          Report.of(
              reward.applyAsDouble(next) + 0.05 * random.nextGaussian(),
              List.of(new Report.NamedNumber("latency", at(next, 3))));
      history.add(Trial.of(step, next, report));
      var _ = ranking.add(history.get(step));
    }
    return history;
  }

  private static List<Importance> of(List<Trial> history) {
    return Importance.of(SPACE, Objectives.REWARD, Objective.REWARD, history);
  }

  private static double[] shares(List<Trial> history) {
    return of(history).stream()
        .sorted(Comparator.comparingInt(Importance::decision))
        .mapToDouble(Importance::share)
        .toArray();
  }

  @ParameterizedTest
  @CsvSource({"50, 1", "50, 2", "50, 3", "100, 4", "100, 5", "10000, 6"})
  void shares_are_near_the_true_ones_although_the_search_is_greedy(int trials, long seed) {
    double[] shares = shares(climb(trials, seed, ImportanceTest::reward));

    // the total effects are 0.32, 1/12 and 1/24
    assertThat(shares).containsExactly(new double[] {0.72, 0.19, 0.09, 0, 0, 0}, within(0.12));
    assertThat(shares[2]).isGreaterThan(0.03);
    assertThat(shares[3] + shares[4] + shares[5]).isLessThan(0.01);
  }

  @Test
  void decisions_that_matter_only_together_are_found() {
    assertThat(shares(climb(80, 1, one -> 8 * (at(one, 0) - 0.5) * (at(one, 3) - 0.5))))
        .containsExactly(new double[] {0.5, 0, 0, 0.5, 0, 0}, within(0.1));
  }

  @Test
  void noise_and_equal_values_and_few_trials_show_nothing() {
    List<Trial> noise = climb(60, 1, one -> 0);

    assertThat(of(noise)).isEmpty();
    assertThat(of(noise.stream().map(one -> one.with(Report.of(1, List.of()))).toList())).isEmpty();
    assertThat(of(noise.stream().map(one -> one.with(Report.failed("no"))).toList())).isEmpty();
    assertThat(of(climb(9, 1, ImportanceTest::reward))).isEmpty();
  }

  @Test
  void each_objective_has_its_own_shares_and_they_repeat() {
    Objective latency = new Objective("latency", Objective.Goal.MIN, -1);
    List<Trial> history = climb(50, 1, ImportanceTest::reward);

    assertThat(Importance.of(SPACE, Objectives.REWARD, latency, history))
        .startsWith(new Importance(3, 1));
    assertThat(of(history)).isEqualTo(of(climb(50, 1, ImportanceTest::reward)));
  }

  @Test
  void diverged_trials_do_not_hide_the_other_decisions() {
    double[] shares = shares(climb(60, 1, one -> at(one, 0) > 0.8 ? -1e6 : reward(one)));

    assertThat(shares[0]).isGreaterThan(0.5);
    assertThat(shares[1] + shares[2]).isGreaterThan(0.05);
  }

  @Test
  void a_decision_that_never_varied_has_no_importance() {
    Random random = new Random(1);
    List<Trial> history = new ArrayList<>();
    for (int step = 0; step < 40; step++) {
      int[] levels = SPACE.draw(random).decisions();
      levels[5] = 2;
      Architecture next = SPACE.architecture(levels);
      history.add(Trial.of(step, next, Report.of(reward(next), List.of())));
    }

    assertThat(of(history))
        .extracting(Importance::decision)
        .containsExactlyInAnyOrder(0, 1, 2, 3, 4);
  }
}
