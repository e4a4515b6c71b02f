package org.actornas.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.StrategyName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches under shared weights whose training changes the loss more than any decision does. */
class DriftingRewardsTest {
  private static final Objective LOSS = new Objective("loss", Objective.Goal.MIN, -1);
  private static final Objectives LOWEST = new Objectives(LOSS, Objectives.Span.STAGE);

  private static Report loss(double value) {
    return LOSS.report(value, -value);
  }

  private static double drifting(Architecture architecture, int epoch) {
    return DriftingSearch.flaws(architecture) + 10.0 / epoch;
  }

  @Tag("integration")
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"RANDOM", "DARTS", "DARTS_MIXTURE", "JAVA", "PYTHON"})
  void each_strategy_ends_with_far_better_candidates_than_random_ones(StrategyName name) {
    Random noise = new Random(1);
    try (DriftingSearch search = new DriftingSearch(name, LOWEST, 1)) {
      search.epochs = 4;
      search.stepsPerUpdate = 4;

      List<Architecture> found =
          search.play((one, epoch) -> loss(drifting(one, epoch) + 0.2 * noise.nextGaussian()));

      assertThat(found.stream().mapToDouble(DriftingSearch::flaws).average().orElseThrow())
          .isLessThan(0.75);
    }
  }

  private static List<Double> advantages(DoubleUnaryOperator scale, boolean isDisturbed) {
    try (DriftingSearch search = new DriftingSearch(StrategyName.RANDOM, LOWEST, 1)) {
      search.epochs = 3;
      search.stepsPerUpdate = 3;
      search.isDisturbed = isDisturbed;
      var _ =
          search.play(
              (one, epoch) ->
                  one.decision(0) == 0
                      ? Report.failed("NaN")
                      : loss(scale.applyAsDouble(drifting(one, epoch))));
      return search.advantages;
    }
  }

  @Test
  void the_scale_and_the_sign_of_the_objective_do_not_matter() {
    assertThat(advantages(value -> 1e9 * (value - 100), false))
        .isEqualTo(advantages(value -> 1e-9 * value, false));
  }

  @Test
  void restarts_and_the_order_of_results_do_not_matter() {
    assertThat(advantages(value -> value, true))
        .hasSize(120)
        .isEqualTo(advantages(value -> value, false));
  }

  @Test
  void the_policy_learns_from_failures_constraints_and_further_objectives() {
    Objectives all =
        new Objectives(
            LOSS,
            Objectives.Span.STAGE,
            List.of(new Objective("speed", Objective.Goal.MAX, -1)),
            List.of(new Constraint("size", 0, 1)));
    try (DriftingSearch search = new DriftingSearch(StrategyName.ENAS, all, 1)) {
      search.stepsPerUpdate = 2;

      List<Architecture> found =
          search.play(
              (one, epoch) ->
                  one.decision(0) < 2
                      ? Report.failed("NaN")
                      : Report.of(
                          -5,
                          Report.NamedNumber.all(
                              Map.of(
                                  "loss", 5, "size", one.decision(1), "speed", one.decision(2)))));

      // one in 16 random architectures is that good
      assertThat(found)
          .filteredOn(one -> one.decision(0) >= 2 && one.decision(1) <= 1 && one.decision(2) == 3)
          .hasSizeGreaterThan(12);
      assertThat(search.history)
          .filteredOn(all::succeeded)
          .extracting(Trial::reward)
          .containsOnly(-5.0);
    }
  }

  @Test
  void the_predictor_returns_to_the_best_architecture_of_a_small_space() {
    try (DriftingSearch search = new DriftingSearch(StrategyName.PREDICTOR, LOWEST, 1, 4)) {
      search.epochs = 4;

      var _ = search.play((one, epoch) -> loss(DriftingSearch.flaws(one) + 1.0 / epoch));

      assertThat(search.history)
          .filteredOn(trial -> DriftingSearch.flaws(trial.architecture()) == 0)
          .extracting(Trial::epoch)
          .contains(2, 3, 4);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_few_trials_that_met_a_bound_are_final_candidates(boolean isDisturbed) {
    Objectives bounded =
        new Objectives(
            Objective.REWARD,
            Objectives.Span.STAGE,
            List.of(),
            List.of(new Constraint("size", 0, 0.45)));
    try (DriftingSearch search = new DriftingSearch(StrategyName.RANDOM, bounded, 1)) {
      search.epochs = 4;
      search.isDisturbed = isDisturbed;
      List<Architecture> candidates =
          search.play(
              (one, epoch) ->
                  Report.of(
                      epoch, List.of(new Report.NamedNumber("size", DriftingSearch.flaws(one)))));

      assertThat(candidates).hasSize(20);
      assertThat(search.history)
          .filteredOn(one -> bounded.accepts(one.result()))
          .isNotEmpty()
          .allMatch(one -> candidates.contains(one.architecture()));
    }
  }
}
