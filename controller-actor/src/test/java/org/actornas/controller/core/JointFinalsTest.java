package org.actornas.controller.core;

import static org.actornas.controller.core.TimedWorkers.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.controller.Cells;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.team.TeamRules;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.WinnerRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two finalists train 50 minibatches each. Then the winner and the yardstick train up to 200. */
class JointFinalsTest {
  /** Only a search with a budget has finals. This one is never reached. */
  private static final Budget TRIALS =
      new Budget(1000, Duration.ZERO, OptionalDouble.empty(), false);

  private static final Parallelism ELASTIC =
      SmallParallelism.of(0, 0, true, 2, true, 0, new TeamRules(8, false, 0));

  private static final Parallelism WITH_GRADIENTS =
      SmallParallelism.of(0, 0, true, 2, true, 0, new TeamRules(8, true, 0));

  private static TimedWorkers beforeFinals(Parallelism rule, double... workers) {
    return new TimedWorkers(1, rule, OptionalInt.empty(), TRIALS, Schedule.ALTERNATING, workers)
        .run(1);
  }

  private static List<Integer> parts(TimedWorkers team) {
    return team.legs.stream()
        .filter(work -> !work.assists())
        .map(work -> work.team().map(DataParallel::workers).orElse(1))
        .toList();
  }

  private static long duration(TimedWorkers team) {
    long began = team.now;
    return team.run(9).now - began;
  }

  @Test
  void a_team_averages_as_often_as_the_user_says() {
    TimedWorkers team =
        beforeFinals(
                SmallParallelism.of(0, 0, true, 2, true, 0, new TeamRules(8, false, 25)),
                1,
                1,
                1,
                1)
            .run(9);

    assertThat(team.legs.stream().flatMap(work -> work.team().stream()).map(DataParallel::period))
        .isNotEmpty()
        .containsOnly(25);
  }

  @Test
  void the_winner_and_the_yardstick_each_get_half_of_the_workers() {
    TimedWorkers eight = beforeFinals(ELASTIC, 1, 1, 1, 1, 1, 1, 1, 1);
    TimedWorkers three = beforeFinals(ELASTIC, 1, 1, 1);

    assertThat(duration(eight)).isLessThan(duration(three) / 2);
    assertThat(parts(eight)).hasSize(6).containsOnly(4);
    assertThat(parts(three))
        .as("the two rivals, and then the last two models")
        .containsExactly(1, 1, 2, 1, 2, 1);
    assertThat(eight.history.stream().filter(line -> line.stage() == Phase.FINALS)).hasSize(4);
  }

  @Test
  void on_one_machine_the_parts_do_not_depend_on_the_speed_of_the_workers() {
    Parallelism fixed = SmallParallelism.of(4, 0, true, 2, true, 0, new TeamRules(8, false, 0));

    assertThat(beforeFinals(fixed, 1, 9, 2, 0.5).run(9).legs)
        .hasSize(12)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("continues")
        .containsExactlyInAnyOrderElementsOf(beforeFinals(fixed, 1, 1, 1, 1).run(9).legs);
  }

  @Test
  void the_limits_on_a_model_and_on_training_at_once_hold() {
    assertThat(
            parts(
                beforeFinals(
                        SmallParallelism.of(0, 0, true, 2, true, 0, new TeamRules(2, false, 0)),
                        1,
                        1,
                        1,
                        1,
                        1,
                        1)
                    .run(9)))
        .containsOnly(2);
    assertThat(
            parts(
                beforeFinals(
                        SmallParallelism.of(1, 1, true, 2, true, 0, new TeamRules(8, false, 0)),
                        1,
                        1,
                        1,
                        1)
                    .run(9)))
        .containsOnly(1);
  }

  @Test
  void a_slow_worker_takes_no_part() {
    TimedWorkers team = beforeFinals(ELASTIC, 1, 1, 1, 1, 1, 10).run(9);

    assertThat(parts(team)).as("five workers for two models").containsExactly(2, 2, 3, 2, 2, 3);
  }

  @Test
  void a_worker_that_was_slow_only_in_the_epoch_soon_joins_a_team() {
    TimedWorkers team = beforeFinals(ELASTIC, 1, 1, 1, 3);
    team.slowDown("w3", 1);

    assertThat(parts(team.run(9))).startsWith(1).endsWith(2);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 8})
  void the_time_left_includes_the_finals_and_their_teams(int workers) {
    double[] speeds = new double[workers];
    Arrays.fill(speeds, 1);
    TimedWorkers team = beforeFinals(ELASTIC, speeds);
    double estimate = team.core.status(team.now).standing().remainingSeconds();

    assertThat(estimate).isCloseTo((double) duration(team) / SECOND, withinPercentage(10));
  }

  @Test
  void the_time_left_follows_a_worker_that_is_lost() {
    TimedWorkers team =
        new TimedWorkers(4, ELASTIC, OptionalInt.empty(), TRIALS, Schedule.ALTERNATING, 1, 1)
            .run(1);
    team.kill("w1");
    double estimate = team.core.status(team.now).standing().remainingSeconds();

    assertThat(estimate).isCloseTo((double) duration(team) / SECOND, withinPercentage(10));
  }

  @Test
  void the_advice_and_the_number_of_useful_workers_agree_at_all_times() {
    TimedWorkers team =
        new TimedWorkers(2, ELASTIC, OptionalInt.empty(), TRIALS, Schedule.ALTERNATING, 1, 1);
    team.policyNanos = 10 * SECOND;
    Set<Boolean> seen = new HashSet<>();
    for (int second = 1; second < 1000; second += 7) {
      team.after(
          second * SECOND,
          () -> {
            ControllerProtocol.Status status = team.core.status(team.now);
            status
                .limit()
                .ifPresent(
                    limit -> {
                      assertThat(limit.anotherWorkerHelps()).isEqualTo(status.usefulWorkers() > 2);
                      seen.add(limit.anotherWorkerHelps());
                    });
          });
    }

    team.run(9);

    assertThat(seen).containsExactlyInAnyOrder(true, false);
  }

  @Test
  void no_further_worker_is_useful_in_the_last_lease() {
    TimedWorkers team =
        new TimedWorkers(2, ELASTIC, OptionalInt.empty(), TRIALS, Schedule.ALTERNATING, 1, 1);
    List<Integer> useful = new ArrayList<>();
    for (int second = 1; second < 1000; second++) {
      team.after(
          second * SECOND,
          () -> {
            ControllerProtocol.Status status = team.core.status(team.now);
            if (status.standing().phase().equals("finals")
                && status.workers().stream().anyMatch(WorkerStatus::busy)) {
              useful.add(status.usefulWorkers());
            }
          });
    }

    team.run(9);

    assertThat(useful.get(0)).isGreaterThan(2);
    assertThat(useful.get(useful.size() - 1)).isBetween(1, 2);
  }

  @Test
  void a_paused_search_gives_no_advice_and_no_time() {
    TimedWorkers team = beforeFinals(ELASTIC, 1, 1);
    team.transfer = Duration.ofSeconds(1);
    team.core.onPause(team.now);

    ControllerProtocol.Status status = team.run(9).core.status(team.now);

    assertThat(status.limit()).isEmpty();
    assertThat(status.usefulWorkers()).isZero();
    assertThat(status.standing().remainingSeconds()).isNaN();
  }

  @Test
  void workers_train_alone_if_averaging_would_take_longer_than_it_saves() {
    TimedWorkers team =
        new TimedWorkers(1, ELASTIC, OptionalInt.empty(), TRIALS, Schedule.ALTERNATING, 1, 1, 1, 1);
    team.transfer = Duration.ofSeconds(60);

    assertThat(parts(team.run(9))).containsOnly(1);
  }

  @Test
  void teams_that_mostly_wait_are_halved() {
    TimedWorkers team = beforeFinals(ELASTIC, 1, 1, 1, 1);
    team.meetings = Duration.ofSeconds(100);

    assertThat(parts(team.run(9))).startsWith(2, 2).endsWith(1, 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"w0", "w1", "w2", "w3"})
  void if_one_worker_dies_its_teammate_loses_the_lease_and_the_finals_end(String victim) {
    TimedWorkers team = beforeFinals(ELASTIC, 1, 1, 1, 1);
    team.after(10 * SECOND, () -> team.kill(victim));

    team.run(9);

    assertThat(team.revoked.keySet()).hasSize(1).doesNotContain(victim);
    assertThat(team.core.status().standing().phase()).isEqualTo(Phase.DONE.label());
  }

  private static List<Integer> periods(TimedWorkers team) {
    return team.run(9).legs.stream()
        .flatMap(work -> work.team().stream())
        .map(DataParallel::period)
        .distinct()
        .toList();
  }

  @Test
  void teams_average_their_gradients_as_long_as_the_link_allows_it() {
    TimedWorkers slowed = beforeFinals(WITH_GRADIENTS, 1, 1, 1, 1);
    slowed.meetings = Duration.ofSeconds(100);
    TimedWorkers slow =
        new TimedWorkers(
            1, WITH_GRADIENTS, OptionalInt.empty(), TRIALS, Schedule.ALTERNATING, 1, 1, 1, 1);
    slow.transfer = Duration.ofSeconds(3);

    assertThat(periods(beforeFinals(WITH_GRADIENTS, 1, 1, 1, 1)))
        .containsExactly(DataParallel.EVERY_STEP);
    assertThat(periods(slowed))
        .containsExactly(DataParallel.EVERY_STEP, DataParallel.SHORTEST_PERIOD);
    assertThat(periods(slow)).containsExactly(DataParallel.SHORTEST_PERIOD);
  }

  /** Searches for 10,000 seconds with leases of 100 minibatches, and keeps the shared weights. */
  private static TimedWorkers continuing(long longest) {
    return continuing(longest, 1);
  }

  /**
   * @param guess the factor by which the epochs overestimate the time of a minibatch
   */
  private static TimedWorkers continuing(long longest, double guess) {
    Architecture standard = Cells.cells(0, 1).get(0);
    return new TimedWorkers(
        99,
        WITH_GRADIENTS,
        OptionalInt.empty(),
        new Budget(0, Duration.ofSeconds(10_000), OptionalDouble.empty(), false),
        Schedule.ALTERNATING,
        new WinnerRules(standard, ranked -> ranked.subList(0, 2), List.of(), guess, 0, longest),
        1,
        1,
        1,
        1);
  }

  @Test
  void a_slow_start_of_the_process_does_not_end_the_training_early() {
    assertThat(continuing(Long.MAX_VALUE, 1000).run(100).now)
        .isBetween(9_800 * SECOND, 10_000 * SECOND);
  }

  @Test
  void a_winner_that_trains_on_ends_in_time_and_takes_in_late_workers() {
    TimedWorkers team = continuing(Long.MAX_VALUE);
    team.after(3000 * SECOND, () -> team.kill("w1"));
    team.after(9700 * SECOND, () -> IntStream.range(0, 3).forEach(any -> team.join(1)));

    assertThat(parts(team.run(100))).startsWith(2).contains(1).endsWith(3);
    assertThat(team.trainedAt.get(team.epochs.size() - 1)).isBetween(1000 * SECOND, 1400 * SECOND);
    assertThat(team.now).isBetween(9_800 * SECOND, 10_000 * SECOND);
  }

  @Test
  void the_wait_for_a_lost_worker_does_not_shorten_the_rest_of_the_training() {
    TimedWorkers team = continuing(Long.MAX_VALUE);
    team.after(9000 * SECOND, () -> team.silence("w0"));
    team.after(9400 * SECOND, () -> team.kill("w0"));

    List<Long> totals = team.run(100).legs.stream().map(Work.TrainModel::total).toList();

    long last = totals.get(totals.size() - 1);
    assertThat(totals.subList(totals.size() / 2, totals.size()))
        .allMatch(total -> total > last - 50, "the learning rate does not fall too early");
    assertThat(team.now).isBetween(9_800 * SECOND, 10_000 * SECOND);
  }

  @Test
  void a_reserve_trains_only_if_the_winner_diverges() {
    List<Architecture> healthy = models(continuing(700));
    TimedWorkers team = continuing(700);
    team.diverges =
        leg -> !leg.yardstick() && leg.architectures().equals(healthy) && leg.until() > 200;

    assertThat(healthy).hasSize(1);
    assertThat(models(team)).hasSize(2).startsWith(healthy.get(0));
    assertThat(team.legs).noneMatch(leg -> leg.restarts() > 0);
    assertThat(team.legs).last().extracting(Work.TrainModel::until).isEqualTo(700L);
  }

  @Test
  void a_reserve_that_has_caught_up_uses_the_rest_of_the_time() {
    TimedWorkers team = continuing(Long.MAX_VALUE);
    team.diverges = leg -> leg.name().equals(team.legs.get(0).name()) && leg.until() > 7000;

    assertThat(models(team)).hasSize(2);
    assertThat(team.now).isBetween(9_800 * SECOND, 10_000 * SECOND);
  }

  private static List<Architecture> models(TimedWorkers team) {
    return team.run(100).legs.stream()
        .filter(leg -> !leg.yardstick())
        .map(leg -> leg.architectures().get(0))
        .distinct()
        .toList();
  }

  @Test
  void a_winner_that_trains_on_ends_early_on_a_short_text() {
    assertThat(continuing(700).run(100).legs)
        .last()
        .extracting(Work.TrainModel::until)
        .isEqualTo(700L);
  }
}
