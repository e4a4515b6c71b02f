package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.DoubleStream;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.Schedule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Budgets of searches with shared weights, in virtual time. */
class SharedBudgetTest {
  private static TimedWorkers team(Budget budget, Schedule schedule, int workers) {
    return new TimedWorkers(
        15,
        SmallParallelism.of(0, 0, true, 2),
        OptionalInt.empty(),
        budget,
        schedule,
        DoubleStream.generate(() -> 1).limit(workers).toArray());
  }

  private static Budget seconds(int count) {
    return new Budget(0, Duration.ofSeconds(count), OptionalDouble.empty(), false);
  }

  private static void assertThatItEndsAnnealed(TimedWorkers team, int seconds) {
    assertThat((double) team.run(99).now / TimedWorkers.SECOND / seconds).isBetween(0.95, 1.05);
    List<Work.TrainModel> last =
        team.legs.stream().filter(leg -> leg.until() == leg.total()).toList();
    assertThat(last).extracting(Work.TrainModel::yardstick).containsExactlyInAnyOrder(true, false);
    assertThat(last.get(0).total()).isEqualTo(last.get(1).total());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1500, ALTERNATING, 2",
    "1, 1, 10000, ALTERNATING, 8",
    "2, 0.3, 5000, ALTERNATING, 8",
    "2, 3, 5000, OVERLAPPED, 8",
    "5, 1, 100000, ALTERNATING, 15"
  })
  void the_finals_fill_the_time_that_the_epochs_leave(
      int workers, double cost, int seconds, Schedule schedule, int epochs) {
    TimedWorkers team = team(seconds(seconds), schedule, workers);
    team.finalsCost = cost;

    assertThatItEndsAnnealed(team, seconds);
    assertThat(team.epochs).hasSize(epochs);
  }

  @Test
  void the_time_holds_if_a_worker_is_lost_in_the_finals() {
    TimedWorkers team = team(seconds(10_000), Schedule.ALTERNATING, 2);
    team.after(5_000 * TimedWorkers.SECOND, () -> team.kill("w0"));

    assertThatItEndsAnnealed(team, 10_000);
  }

  @ParameterizedTest
  @CsvSource({"ALTERNATING, 100", "ALTERNATING, 192", "OVERLAPPED, 100", "OVERLAPPED, 192"})
  void the_finals_follow_exactly_the_given_trials(Schedule schedule, int trials) {
    TimedWorkers team =
        team(new Budget(trials, Duration.ZERO, OptionalDouble.empty(), true), schedule, 2).run(99);

    assertThat(team.history).filteredOn(trial -> trial.stage() == Phase.CONTROLLER).hasSize(trials);
    assertThat(team.epochs).hasSize(2);
    assertThat(team.history).anyMatch(Objectives.PERPLEXITY::isWinner);
  }

  @ParameterizedTest
  @CsvSource({"100, 1", "99, 15"})
  void the_finals_follow_the_epoch_that_reaches_the_target(double target, int epochs) {
    TimedWorkers team =
        team(
                new Budget(0, Duration.ZERO, OptionalDouble.of(target), false),
                Schedule.ALTERNATING,
                2)
            .run(99);

    assertThat(team.epochs).hasSize(epochs);
    assertThat(team.history).anyMatch(Objectives.PERPLEXITY::isWinner);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "60, 2", "300, 1"})
  void a_cold_start_costs_no_epoch_unless_it_is_very_long(double slowness, int epochs) {
    TimedWorkers team = team(seconds(1500), Schedule.ALTERNATING, 1);
    team.slowDown("w0", slowness);
    team.after(TimedWorkers.SECOND, () -> team.slowDown("w0", 1));

    assertThat(team.run(99).epochs).hasSize(epochs);
  }

  @Test
  void an_epoch_is_shown_as_the_last_once_the_time_of_the_epochs_is_used() {
    TimedWorkers team = team(seconds(1500), Schedule.ALTERNATING, 1);
    List<Integer> shown = new ArrayList<>();
    for (int second : List.of(350, 500)) {
      team.after(
          second * TimedWorkers.SECOND,
          () -> shown.add(team.core.status(team.now).standing().epochs()));
    }
    team.run(2);

    assertThat(shown).containsExactly(15, 2);
  }
}
