package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.DoubleStream;
import org.actornas.controller.lease.LeaseLengths;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.team.TeamRules;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.work.Work;
import org.actornas.strategies.proposal.Results;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParallelTrainingTest {
  private static final Parallelism ELASTIC = SmallParallelism.of(0, 0, true, 8);
  private static final OptionalInt AUTO = OptionalInt.empty();
  private static final long ALONE = TimedWorkers.MINIBATCHES * TimedWorkers.SECOND;

  private static Parallelism fixed(int size) {
    return SmallParallelism.of(size, size, true, 1000);
  }

  @Test
  void a_fixed_team_has_the_same_search_for_any_number_and_speed_of_workers() {
    TimedWorkers one = new TimedWorkers(fixed(3), AUTO, 1).run(9);
    TimedWorkers five = new TimedWorkers(fixed(3), AUTO, 4, 1, 2.5, 1.1, 0.3).run(9);

    assertThat(one.rounds).hasSize(120).containsOnly(3).isEqualTo(five.rounds);
    assertThat(five.training).isEqualTo(one.training);
    assertThat(five.updates).isEqualTo(one.updates);
    assertThat(five.history)
        .hasSize(3 * TimedWorkers.STEPS + 8)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("origin.worker")
        .isEqualTo(one.history);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, 500, 240",
    "1, 0, 100, 80",
    "2, 500000000, 500, 120",
    "2, 0, 500, 2",
    "1, 0, 0, 2"
  })
  void a_gpu_keeps_its_weights_for_its_whole_share_of_an_epoch(
      int workers, long bytes, int longest, int minibatches) {
    Parallelism gpus =
        new Parallelism(
            workers,
            0,
            false,
            new LeaseLengths(8, Duration.ZERO, 1000, longest, true),
            false,
            bytes,
            new TeamRules(1, false, 0));

    assertThat(new TimedWorkers(gpus, AUTO, 1, 1).run(1).training)
        .isNotEmpty()
        .allSatisfy(lease -> assertThat(lease.architectures()).hasSize(minibatches));
  }

  @Test
  void a_fixed_round_ends_with_its_epoch() {
    assertThat(new TimedWorkers(fixed(50), AUTO, 1, 1).run(2).rounds)
        .containsExactly(50, 50, 20, 50, 50, 20);
  }

  @Test
  void workers_of_similar_speed_share_every_round() {
    TimedWorkers team = new TimedWorkers(ELASTIC, AUTO, 1, 1.2, 1.1, 1).run(1);

    assertThat(team.rounds).hasSize(30).containsOnly(4);
  }

  @Test
  void a_slow_worker_delays_nobody_and_its_work_counts() {
    TimedWorkers team = new TimedWorkers(ELASTIC, AUTO, 1, 1, 1, 4).run(1);

    assertThat(team.trainedAt.get(0)).isLessThanOrEqualTo(ALONE / 3);
    assertThat(team.training).hasSize(120);
    assertThat(team.epochs.get(0).training().minibatches()).isEqualTo(TimedWorkers.MINIBATCHES);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 7, 15})
  void a_further_worker_never_makes_training_slower(int quick) {
    long without =
        secondTraining(
            new TimedWorkers(ELASTIC, AUTO, DoubleStream.generate(() -> 1).limit(quick).toArray()));
    for (double slowness : new double[] {1.1, 1.3, 1.39, 1.5, 2, 4, 10}) {
      double[] workers = new double[quick + 1];
      Arrays.fill(workers, 1);
      workers[0] = slowness;

      assertThat(secondTraining(new TimedWorkers(ELASTIC, AUTO, workers)))
          .as("with the slowness %s", slowness)
          .isLessThanOrEqualTo(without);
    }
  }

  /** The duration of the second epoch's shared training. By then, all speeds are known. */
  private static long secondTraining(TimedWorkers team) {
    long began = team.run(1).now;
    team.rounds.clear();
    return team.run(2).trainedAt.get(1) - began;
  }

  @Test
  void one_fast_worker_does_several_leases_in_a_round_of_slow_ones() {
    TimedWorkers team = new TimedWorkers(ELASTIC, AUTO, 1, 4, 4, 4);

    assertThat(secondTraining(team)).isCloseTo((long) (ALONE / 1.75), withinPercentage(3));
    assertThat(team.rounds.subList(0, 16)).containsOnly(7);
  }

  @Test
  void a_worker_that_slows_down_for_a_while_is_left_behind_and_then_falls_into_step() {
    TimedWorkers team = new TimedWorkers(ELASTIC, AUTO, 1, 1, 1, 1);
    team.after(5 * TimedWorkers.SECOND, () -> team.slowDown("w2", 4));
    team.after(35 * TimedWorkers.SECOND, () -> team.slowDown("w2", 1));

    team.run(1);

    assertThat(team.trainedAt.get(0)).isLessThan(ALONE / 3);
    assertThat(team.rounds.subList(0, 15)).contains(3);
    assertThat(team.rounds.subList(22, team.rounds.size() - 1)).containsOnly(4);
  }

  @Test
  void the_fastest_workers_train_if_not_all_may() {
    assertThat(secondTraining(new TimedWorkers(fixed(1), AUTO, 4, 1, 3))).isEqualTo(ALONE);
    assertThat(
            secondTraining(new TimedWorkers(SmallParallelism.of(0, 2, true, 2), AUTO, 4, 1, 3, 1)))
        .isEqualTo(ALONE / 2);
  }

  @Test
  void a_worker_that_was_slow_at_first_gets_another_chance() {
    TimedWorkers team = new TimedWorkers(5, fixed(1), AUTO, 1, 4);
    team.run(1).slowDown("w1", 0.5);

    long began = team.run(4).now;

    assertThat(team.run(5).trainedAt.get(4) - began).isEqualTo(ALONE / 2);
  }

  @Test
  void a_worker_that_always_fails_does_not_end_the_search() {
    for (Parallelism rule : List.of(ELASTIC, fixed(1), fixed(3))) {
      TimedWorkers team = new TimedWorkers(rule, AUTO, 1, 1, 1);
      team.broken.add("w1");

      assertThat(team.run(9).epochs).as("%s", rule).hasSize(3);
    }
  }

  @Test
  void another_worker_helps_with_the_final_samples_while_some_wait() {
    TimedWorkers team = new TimedWorkers(fixed(1), AUTO, 1).run(3);
    List<Boolean> helps = new ArrayList<>();
    for (double seconds : List.of(1.5, 7.5)) {
      team.after(
          (long) (seconds * TimedWorkers.SECOND),
          () -> helps.add(team.core.status().limit().orElseThrow().anotherWorkerHelps()));
    }

    team.run(9);

    assertThat(helps).containsExactly(true, false);
  }

  @Test
  void a_worker_that_joins_in_the_middle_of_a_round_falls_into_step() {
    TimedWorkers team = new TimedWorkers(ELASTIC, AUTO, 1, 1, 1);
    team.after(11 * TimedWorkers.SECOND + TimedWorkers.SECOND / 2, () -> team.join(1));

    team.run(1);

    assertThat(team.rounds.subList(0, 5)).containsOnly(3);
    assertThat(team.rounds.subList(12, team.rounds.size() - 1)).containsOnly(4);
  }

  @Test
  void the_task_of_a_worker_that_dies_goes_to_the_next_round() {
    TimedWorkers team = new TimedWorkers(ELASTIC, AUTO, 1, 1, 1);
    team.after(3 * TimedWorkers.SECOND, () -> team.kill("w1"));

    team.run(1);

    assertThat(team.rounds).startsWith(3, 2, 2);
    assertThat(team.training).hasSize(121);
    assertThat(team.trainedAt.get(0)).isEqualTo(ALONE / 2);
  }

  @Test
  void no_more_workers_train_at_once_than_the_limit_allows() {
    TimedWorkers team = new TimedWorkers(SmallParallelism.of(0, 3, true, 8), AUTO, 1, 1, 1, 1, 1);

    assertThat(limit(team).cause()).isEqualTo(Limit.Cause.TRAIN_AT_ONCE);
    assertThat(team.rounds).containsOnly(3);
    assertThat(new TimedWorkers(SmallParallelism.of(0, 3, true, 8), AUTO, 1, 1).run(1).rounds)
        .containsOnly(2);
  }

  @Test
  void a_single_worker_trains_outside_rounds_only_if_it_should() {
    Parallelism plainAlone = SmallParallelism.of(0, 0, false, 1000);

    assertThat(new TimedWorkers(plainAlone, AUTO, 1).run(1).training)
        .noneMatch(Work.TrainShared::inRound);
    assertThat(new TimedWorkers(ELASTIC, AUTO, 1).run(1).training)
        .allMatch(Work.TrainShared::inRound);
    assertThat(new TimedWorkers(plainAlone, AUTO, 1, 1).run(2).training.subList(1, 240))
        .allMatch(Work.TrainShared::inRound);
  }

  @Test
  void an_update_learns_from_more_steps_if_there_are_more_workers() {
    assertThat(stepsOfUpdates(AUTO, 1)).hasSize(96).containsOnly(1);
    assertThat(stepsOfUpdates(AUTO, 1, 1)).hasSize(12).containsOnly(8);
    assertThat(stepsOfUpdates(AUTO, 1, 1, 1, 1)).as("twelve updates stay").containsOnly(8);
    assertThat(stepsOfUpdates(OptionalInt.of(40), 1)).containsExactly(40, 40, 16);
  }

  private static List<Integer> stepsOfUpdates(OptionalInt steps, double... workers) {
    return new TimedWorkers(ELASTIC, steps, workers)
        .run(1).updates.stream().map(Results::steps).toList();
  }

  @Test
  void the_advantages_of_a_joint_update_are_those_of_single_steps() {
    List<List<Double>> advantages = new ArrayList<>();
    for (int steps : List.of(1, 8)) {
      TimedWorkers team = new TimedWorkers(ELASTIC, OptionalInt.of(steps), 1).run(1);
      assertThat(team.updates).allMatch(update -> update.offPolicy().isEmpty());
      advantages.add(
          team.updates.stream().flatMap(update -> update.advantages().stream()).toList());
    }

    assertThat(advantages.get(1))
        .isEqualTo(advantages.get(0))
        .anyMatch(advantage -> advantage != 0);
  }

  @Test
  void leases_grow_if_moving_the_weights_takes_long() {
    assertThat(leasesOfEpochs(ELASTIC, Duration.ofMillis(400))).containsExactly(2, 2);
    assertThat(leasesOfEpochs(ELASTIC, Duration.ofMillis(1500))).containsExactly(2, 6);
    assertThat(leasesOfEpochs(ELASTIC, Duration.ofSeconds(9))).containsExactly(2, 8);
    assertThat(leasesOfEpochs(SmallParallelism.of(0, 0, true, 5), Duration.ofSeconds(9)))
        .containsExactly(2, 5);
    assertThat(leasesOfEpochs(fixed(2), Duration.ofSeconds(9))).containsExactly(2, 2);
  }

  private static List<Integer> leasesOfEpochs(Parallelism rule, Duration transfer) {
    TimedWorkers team = new TimedWorkers(rule, AUTO, 1, 1);
    team.transfer = transfer;
    return team.run(2).training.stream()
        .filter(work -> work.firstStep() % TimedWorkers.MINIBATCHES == 0)
        .map(work -> work.architectures().size())
        .toList();
  }

  @Test
  void the_status_names_what_limits_the_search() {
    TimedWorkers slowNetwork = new TimedWorkers(ELASTIC, AUTO, 1, 1);
    slowNetwork.transfer = Duration.ofSeconds(9);
    TimedWorkers slowPolicy = new TimedWorkers(ELASTIC, AUTO, 1, 1);
    slowPolicy.policyNanos = 60 * TimedWorkers.SECOND;
    double[] many = new double[400];
    Arrays.fill(many, 1);

    assertThat(new TimedWorkers(ELASTIC, AUTO, 1, 1).core.status().limit()).isEmpty();
    assertThat(limit(new TimedWorkers(ELASTIC, AUTO, 1, 1)))
        .isEqualTo(new Limit(Limit.Cause.COMPUTING, 1));
    assertThat(limit(slowNetwork).cause()).isEqualTo(Limit.Cause.TRANSFER);
    assertThat(limit(slowPolicy).cause()).isEqualTo(Limit.Cause.POLICY);
    assertThat(limit(new TimedWorkers(fixed(1), AUTO, 1, 1)))
        .isEqualTo(new Limit(Limit.Cause.TRAIN_AT_ONCE, 0.5));
    assertThat(limit(new TimedWorkers(fixed(2), AUTO, 1, 1)).anotherWorkerHelps()).isFalse();
    assertThat(limit(new TimedWorkers(fixed(4), AUTO, 1, 1, 1, 9)).cause())
        .isEqualTo(Limit.Cause.SLOWEST_WORKER);
    assertThat(limit(new TimedWorkers(ELASTIC, AUTO, many)).cause())
        .isEqualTo(Limit.Cause.FEW_TASKS);
  }

  private static Limit limit(TimedWorkers team) {
    return team.run(1).core.status().limit().orElseThrow();
  }
}
