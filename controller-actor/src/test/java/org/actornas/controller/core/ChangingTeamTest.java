package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.controller.Cells;
import org.actornas.controller.lease.LeaseLengths;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.team.TeamRules;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalStageRules;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.plan.WinnerRules;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A winner trains from the end of one epoch to second 10,000, in leases of up to 1,000 seconds. */
@Tag("integration")
class ChangingTeamTest {

  private static final long SECOND = TimedWorkers.SECOND;
  private static final WinnerRules WINNER =
      new WinnerRules(
          Cells.cells(0, 1).get(0),
          ranked -> ranked.subList(0, 1),
          List.of(),
          1,
          0,
          Long.MAX_VALUE);
  private static final long TRAINED_BY_THREE = trained(cluster(1, 1, 1));

  private static TimedWorkers cluster(double... workers) {
    return search(0, false, workers);
  }

  private static TimedWorkers search(int fixedSize, boolean hasYardstick, double... workers) {
    return search(WINNER, Duration.ZERO, fixedSize, hasYardstick, workers);
  }

  private static TimedWorkers search(
      FinalStageRules rules,
      Duration leaseLength,
      int fixedSize,
      boolean hasYardstick,
      double... workers) {
    TimedWorkers team =
        new TimedWorkers(
            1,
            new Parallelism(
                fixedSize,
                0,
                true,
                new LeaseLengths(2, leaseLength, 0),
                true,
                0,
                new TeamRules(8, true, 0)),
            OptionalInt.empty(),
            new Budget(0, Duration.ofSeconds(10_000), OptionalDouble.empty(), false),
            Schedule.ALTERNATING,
            rules,
            new FinalsPlan(1, 200, 200, 1000).withYardstick(hasYardstick),
            workers);
    team.stepwise = true;
    return team;
  }

  private static long trained(TimedWorkers team) {
    team.run(100);
    return team.legs.get(team.legs.size() - 1).until();
  }

  private static List<ControllerProtocol.Status> statuses(TimedWorkers team, long... seconds) {
    List<ControllerProtocol.Status> all = new ArrayList<>();
    for (long second : seconds) {
      team.after(second * SECOND, () -> all.add(team.core.status(team.now)));
    }
    team.run(100);
    return all;
  }

  private static List<String> idle(ControllerProtocol.Status status) {
    return status.workers().stream().filter(one -> !one.busy()).map(WorkerStatus::id).toList();
  }

  @ParameterizedTest
  @CsvSource({"w0, 10", "w3, 10", "w1, 2"})
  void a_slow_worker_leaves_its_team_within_a_few_steps(String worker, int slowness) {
    TimedWorkers team = cluster(1, 1, 1, 1);
    team.after(3000 * SECOND, () -> team.slowDown(worker, slowness));

    List<ControllerProtocol.Status> seen = statuses(team, 2999, 3000 + 5L * slowness);

    assertThat(idle(seen.get(0))).isEmpty();
    assertThat(idle(seen.get(1))).containsExactly(worker);
    assertThat(seen.get(1).usefulWorkers()).isLessThanOrEqualTo(seen.get(0).usefulWorkers());
    assertThat(team.now).isBetween(9_800 * SECOND, 10_000 * SECOND);
    assertThat(trained(team)).isGreaterThan(TRAINED_BY_THREE);
  }

  @Test
  void a_worker_stays_if_it_adds_more_than_it_costs_or_has_paused_once() {
    TimedWorkers team = cluster(1, 1);
    team.after(3000 * SECOND, () -> team.slowDown("w1", 30));
    team.after(3002 * SECOND, () -> team.slowDown("w1", 1.5));

    assertThat(team.run(100).legs).allMatch(leg -> leg.team().isPresent());
  }

  @Test
  void a_worker_that_has_recovered_returns() {
    TimedWorkers team = cluster(1, 1, 1, 1);
    team.after(2000 * SECOND, () -> team.slowDown("w1", 1.6));
    team.after(2100 * SECOND, () -> team.slowDown("w1", 1));

    assertThat(statuses(team, 2100).get(0).workers()).anyMatch(one -> !one.busy());
    assertThat(team.run(100).legs).last().matches(leg -> leg.team().orElseThrow().workers() == 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {3000, 7000, 9000})
  void the_time_holds_if_all_workers_slow_down(int second) {
    TimedWorkers team = cluster(1, 1);
    team.after(second * SECOND, () -> List.of("w0", "w1").forEach(id -> team.slowDown(id, 10)));

    assertThat(team.run(100).now).isBetween(9_000 * SECOND, 11_000 * SECOND);
    assertThat(team.legs).allMatch(leg -> leg.team().isPresent());
  }

  @Test
  void a_healthy_worker_takes_over_the_model_of_a_slow_one() {
    TimedWorkers team = search(0, true, 1, 1);
    team.after(3000 * SECOND, () -> team.slowDown("w1", 20));

    assertThat(idle(statuses(team, 5000).get(0))).containsExactly("w1");
    assertThat(team.now).isLessThan(11_000 * SECOND);
  }

  @Test
  void a_late_worker_need_not_wait_for_the_end_of_a_long_lease() {
    TimedWorkers team = cluster(1);
    team.after(3000 * SECOND, () -> team.join(1));

    assertThat(statuses(team, 3005).get(0).workers()).hasSize(2).allMatch(WorkerStatus::busy);
    assertThat(team.legs)
        .as("each loads the model once")
        .filteredOn(leg -> !leg.continues())
        .extracting(Work.TrainModel::assists)
        .containsExactly(false, true);
  }

  @Test
  void two_models_stay_on_their_workers() {
    assertThat(search(0, true, 1, 1.02).run(100).legs)
        .hasSizeGreaterThan(10)
        .allMatch(leg -> leg.continues() == (leg.from() > 0));
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 2, 6500",
    "false, false, 2, 6500",
    "false, true, 1, 6500",
    "false, true, 1, 9000"
  })
  void the_time_holds_with_a_baseline_model_and_after_a_contest(
      boolean isWinner, boolean hasYardstick, int workers, int second) {
    double[] speeds = DoubleStream.generate(() -> 1).limit(workers).toArray();
    TimedWorkers team =
        search(isWinner ? WINNER : Variants.NONE, Duration.ofSeconds(100), 0, hasYardstick, speeds);
    team.after(
        second * SECOND,
        () -> IntStream.range(0, workers).forEach(id -> team.slowDown("w" + id, 10)));

    assertThat(team.run(100).now / SECOND).isBetween(9_000L, 11_500L);
    assertThat(
            team.legs.stream()
                .filter(leg -> leg.until() == leg.total())
                .map(Work.TrainModel::yardstick)
                .distinct())
        .hasSize(hasYardstick ? 2 : 1);
  }

  @Test
  void a_third_worker_helps_two_models() {
    FinalStageRules rules = Variants.NONE;
    TimedWorkers three = search(rules, Duration.ZERO, 0, true, 1, 1, 1);

    assertThat(statuses(three, 7000, 8000, 9000)).allMatch(status -> idle(status).isEmpty());
    assertThat((double) trained(three))
        .isGreaterThan(1.2 * trained(search(rules, Duration.ZERO, 0, true, 1, 1)));
  }

  @Test
  void a_lease_of_slow_steps_ends_after_its_time() {
    TimedWorkers team = search(Variants.NONE, Duration.ofSeconds(100), 1, false, 1);

    assertThat(team.run(100).history.stream().filter(line -> line.stage() == Phase.FINALS))
        .hasSizeGreaterThan(80);
    assertThat(team.now).isBetween(9_500 * SECOND, 10_500 * SECOND);
  }

  @Test
  void a_lease_grows_if_its_model_takes_long_to_save() {
    List<Long> longest = new ArrayList<>();
    for (Duration length : List.of(Duration.ZERO, Duration.ofSeconds(100))) {
      TimedWorkers team = search(Variants.NONE, length, 1, false, 0.1);
      team.saving = 10 * SECOND;
      longest.add(
          team.run(100).legs.stream()
              .mapToLong(leg -> leg.until() - leg.from())
              .max()
              .orElseThrow());
    }

    assertThat(longest.get(0)).isLessThanOrEqualTo(1000);
    assertThat(longest.get(1)).as("30 times 100 steps").isBetween(2500L, 3000L);
  }

  @Test
  void a_single_workers_shared_leases_grow_only_if_they_follow_the_time() {
    List<Integer> last = new ArrayList<>();
    for (Duration length : List.of(Duration.ZERO, Duration.ofMinutes(1))) {
      Parallelism alone =
          new Parallelism(
              1, 0, false, new LeaseLengths(8, length, 1000), false, 0, new TeamRules(1, false, 0));
      TimedWorkers team = new TimedWorkers(alone, OptionalInt.empty(), 1);
      team.transfer = Duration.ofSeconds(2);
      last.add(team.run(2).training.get(team.training.size() - 1).architectures().size());
    }

    assertThat(last).containsExactly(2, 60);
  }

  @Test
  void a_new_worker_that_cannot_train_spoils_one_lease() {
    TimedWorkers team = cluster(1, 1);
    team.broken.add("other-1");
    team.after(3000 * SECOND, () -> team.join("other-1", 1));

    assertThat(statuses(team, 6000).get(0).workers().toString()).contains(WorkerStatus.SET_ASIDE);
    assertThat(team.revoked.get("w0")).hasSize(1);
  }

  @Test
  void on_one_machine_a_slow_worker_stays_in_its_team() {
    TimedWorkers team = search(2, false, 1, 1);
    team.after(3000 * SECOND, () -> team.slowDown("w1", 3));

    assertThat(team.run(100).legs).allMatch(leg -> leg.team().isPresent());
  }

  @Test
  void the_curve_has_the_loss_and_the_speed_of_the_whole_team_every_ten_seconds() {
    TimedWorkers team = cluster(1, 1);

    assertThat(statuses(team, 5000).get(0).standing().metrics())
        .contains(new Report.NamedNumber("training_tokens_per_second", 1280));
    assertThat(team.points)
        .filteredOn(point -> Double.isNaN(point.validation()))
        .hasSizeBetween(950, 1000)
        .allMatch(point -> point.loss() == 3 && point.learningRate() == 0.5);
    assertThat(team.points)
        .filteredOn(point -> point.validation() > 0)
        .hasSize(team.legs.size() / 2);
  }
}
