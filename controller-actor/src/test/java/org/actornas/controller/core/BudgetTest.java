package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BudgetTest {
  private final TableSearch search = DistinctSearchTest.random(DistinctSearchTest::sum);

  private static Budget trials(int count) {
    return new Budget(count, Duration.ZERO, OptionalDouble.empty(), true);
  }

  private static Budget seconds(int count) {
    return new Budget(0, Duration.ofSeconds(count), OptionalDouble.empty(), true);
  }

  private static Budget target(double value) {
    return new Budget(0, Duration.ZERO, OptionalDouble.of(value), true);
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 1", "8, 1, 1", "3, 4, 1", "3, 2, 3", "3, 2, 0"})
  void a_search_has_exactly_its_trials_however_often_it_is_resumed(
      int workers, int perStep, int repeats) {
    search.workers = workers;
    search.perStep = perStep;
    search.repeats = repeats;
    for (int count : new int[] {10, 13, 25}) {
      search.budget = trials(count);
      for (int resume = 0; resume <= count; resume++) {
        search.play(search.history.size() + 1);
      }

      assertThat(search.history).hasSize(count * Math.max(1, repeats));
      assertThat(search.after(Duration.ZERO).phase()).isEqualTo("done");
      assertThat(search.after(Duration.ZERO).epochs()).isEqualTo(search.epochs.size());
    }
  }

  @Test
  void given_epochs_end_a_search_before_its_budget() {
    search.epochCount = 1;
    search.budget = new Budget(20, Duration.ZERO, OptionalDouble.empty(), false);

    assertThat(search.play().history).hasSize(10);
  }

  @Test
  void time_counts_across_resumes_and_lets_running_trials_finish() {
    search.workers = 2;
    search.pace = Duration.ofSeconds(1).toNanos();
    search.budget = seconds(12);

    assertThat(
            BudgetUse.in(search.play(5).after(Duration.ofSeconds(2))).flatMap(BudgetUse::remaining))
        .contains(Duration.ofSeconds(5));
    assertThat(search.play().history).hasSize(13);
    assertThat(search.play().history).hasSize(13);
    assertThat(search.end).containsInstanceOf(SearchEnd.Completed.class);
    search.budget = seconds(15);
    assertThat(search.play().history).hasSize(16);
  }

  @Test
  void the_status_follows_the_trials() {
    search.pace = Duration.ofSeconds(1).toNanos();
    search.budget = trials(15);

    Standing standing = search.play(12).after(Duration.ZERO);

    assertThat(List.of(standing.epochs(), standing.done(), standing.total()))
        .containsExactly(2, 2, 5);
    assertThat(BudgetUse.in(standing)).contains(new BudgetUse(12, 12, 0.8));
  }

  @Test
  void the_first_trial_that_meets_the_target_is_the_last() {
    search.budget = target(6);

    assertThat(search.play().history.stream().filter(trial -> trial.reward() >= 6))
        .containsExactly(search.history.get(search.history.size() - 1));
  }

  private static boolean meets(double target, Report report, Objectives objectives) {
    return target(target)
        .reached(1, Duration.ZERO, Optional.of(Trial.of(0, Architecture.of(0), report)), objectives)
        .isPresent();
  }

  @Test
  void a_target_has_the_direction_of_its_objective_and_needs_an_accepted_trial() {
    Report report = Report.of(-0.3, Report.NamedNumber.all(Map.of("loss", 0.3, "size", 5.0)));
    Objective size = new Objective("size", Objective.Goal.MIN, -1);
    Objectives small = new Objectives(size, Objectives.Span.SEARCH);

    assertThat(meets(0.3, report, Objectives.REWARD)).isTrue();
    assertThat(meets(0.2, report, Objectives.REWARD)).isFalse();
    assertThat(meets(0.8, report.rewarded(0.7), Objectives.REWARD)).isFalse();
    assertThat(meets(6, report, small)).isTrue();
    assertThat(meets(4, report, small)).isFalse();
    assertThat(meets(6, report.asLast(), small)).isFalse();
    assertThat(
            meets(
                6,
                report,
                new Objectives(
                    size, small.span(), List.of(), List.of(new Constraint("loss", 0, 0.1)))))
        .isFalse();
  }
}
