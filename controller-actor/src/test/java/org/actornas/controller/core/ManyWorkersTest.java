package org.actornas.controller.core;

import static org.actornas.controller.core.TimedWorkers.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.team.TeamRules;
import org.actornas.protocol.work.Work;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An epoch has 240 s of training and 96 s of evaluations. */
class ManyWorkersTest {
  private static final Parallelism LARGE =
      SmallParallelism.of(0, 0, false, 40, true, 1L << 30, new TeamRules(1, false, 0));
  private static final Parallelism SMALL =
      SmallParallelism.of(0, 0, false, 2, true, 1000, new TeamRules(1, false, 0));

  private static TimedWorkers team(Parallelism rule, int workers) {
    double[] speeds = new double[workers];
    Arrays.fill(speeds, 1);
    TimedWorkers team = new TimedWorkers(4, rule, OptionalInt.empty(), speeds);
    team.core.onExpected(List.of(), workers, 0);
    return team;
  }

  private static TimedWorkers congested(int workers) {
    TimedWorkers team = team(LARGE, workers);
    team.perPush = Duration.ofSeconds(2);
    return team;
  }

  private static long thirdEpoch(TimedWorkers team) {
    long began = team.run(2).now;
    return team.run(3).now - began;
  }

  @Test
  void more_workers_than_pay_do_not_slow_a_search() {
    long sixteen = thirdEpoch(congested(16));

    assertThat(sixteen).isLessThan(thirdEpoch(congested(4)));
    assertThat(thirdEpoch(congested(100))).isLessThanOrEqualTo(sixteen);
  }

  @Test
  void the_same_workers_get_the_tasks_of_each_epoch_and_the_others_are_offered() {
    TimedWorkers team = congested(100);
    List<String> idle = new ArrayList<>();
    team.after(SECOND, () -> team.core.status().workers().forEach(each -> idle.add(each.idle())));

    team.run(3);

    assertThat(team.used.get(1)).hasSizeLessThanOrEqualTo(16);
    assertThat(team.used.values().stream().flatMap(Set::stream).distinct()).hasSizeLessThan(20);
    assertThat(team.core.status().usefulWorkers()).isBetween(10, 20);
    assertThat(idle).contains("the other workers finish sooner without it");
  }

  @Test
  void the_search_goes_on_if_all_workers_that_had_the_weights_are_gone() {
    TimedWorkers team = congested(40).run(1);
    List.copyOf(Objects.requireNonNull(team.used.get(1))).forEach(team::kill);

    assertThat(team.run(9).epochs).hasSize(4);
  }

  @Test
  void large_weights_have_long_leases_from_the_first_epoch_on() {
    assertThat(congested(8).run(1).rounds).containsExactly(8);
  }

  @Test
  void a_search_without_workers_says_how_many_it_could_use() {
    assertThat(team(SMALL, 0).core.status().usefulWorkers()).isEqualTo(120);
    assertThat(team(LARGE, 0).core.status().usefulWorkers()).isEqualTo(16);
  }

  @Test
  void rounds_are_compressed_from_the_first_lease_on_but_never_those_of_one_worker() {
    assertThat(team(SMALL, 2).run(1).training).allMatch(Work.TrainShared::compressed);
    assertThat(team(SMALL, 1).run(1).training).noneMatch(Work.TrainShared::compressed);
    assertThat(
            team(SmallParallelism.of(2, 0, true, 2, true, 1000, new TeamRules(1, false, 0)), 2)
                .run(1)
                .training)
        .noneMatch(Work.TrainShared::compressed);
  }

  /** The lease timeout is an hour. */
  @ParameterizedTest
  @ValueSource(ints = {31, 71})
  void an_idle_worker_takes_over_the_task_of_a_silent_one(int second) {
    TimedWorkers team = team(SMALL, 4);
    team.after(second * SECOND + SECOND / 2, () -> team.silence("w2"));

    assertThat(team.run(1).epochs).hasSize(1);
    assertThat(team.now).isLessThan(team(SMALL, 3).run(1).now);
  }

  @Test
  void the_last_task_of_a_phase_is_taken_over_although_it_is_alone_in_its_round() {
    for (int victim = 0; victim < 7; victim++) {
      TimedWorkers team = team(SMALL, 7); // 17 rounds of 7 tasks, and one of 1
      String worker = "w" + victim;
      team.after(35 * SECOND, () -> team.silence(worker));

      assertThat(team.run(1).trainedAt.get(0)).isLessThan(45 * SECOND);
    }
  }

  @Test
  void the_last_round_of_a_phase_waits_for_workers_that_were_slow_before() {
    TimedWorkers team =
        team(SmallParallelism.of(0, 0, false, 60, true, 1L << 30, new TeamRules(1, false, 0)), 4);
    team.transfer = Duration.ofSeconds(20);
    team.slowDown("w3", 1.4);
    team.run(1).slowDown("w3", 1.1);
    team.rounds.clear();

    assertThat(team.run(2).rounds).containsExactly(4);
  }

  @Test
  void a_task_that_is_just_long_is_taken_over_once() {
    TimedWorkers team = team(SMALL, 7);
    team.after(
        33 * SECOND, () -> IntStream.range(0, 7).forEach(id -> team.slowDown("w" + id, 100)));

    assertThat(team.run(1).training).hasSize(121);
  }

  @Test
  void a_slow_worker_costs_little_more_than_its_absence() {
    TimedWorkers team = congested(8);
    team.slowDown("w0", 4);

    assertThat(thirdEpoch(team)).isLessThanOrEqualTo(thirdEpoch(congested(7)) * 11 / 10);
  }
}
