package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.actornas.controller.FakeStrategy;
import org.actornas.controller.core.ControllerSettings.Checkpoints;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.schedule.ScriptedSearch;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.actornas.strategies.proposal.Baseline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/** A search whose architectures are evaluated by programs, with simulated workers and time. */
class ProgramSearchTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();
  private static final int EPOCHS = 4;

  private final FakeStrategy strategy = new FakeStrategy(-1);
  private final List<Trial> history = new ArrayList<>();
  private final List<EpochSummary> epochs = new ArrayList<>();
  private final List<Long> sampledAfter = new ArrayList<>();
  private final PriorityQueue<Running> running =
      new PriorityQueue<>(Comparator.comparingLong(Running::end));
  private final Random random = new Random(1);
  private Optional<SearchEnd> end = Optional.empty();
  private Optional<SearchSnapshot> saved = Optional.empty();
  private ControllerCore<Integer> core = create(1);
  private double failures;
  private boolean isCluster;
  private boolean isDiskSlow;
  private boolean isFinished;
  private final List<Running> attempts = new ArrayList<>();
  private long now;

  private record Running(long end, int worker, Lease lease) {}

  private static ControllerCore<Integer> create(int stepsPerEpoch) {
    return create(stepsPerEpoch, 1, Optional.empty());
  }

  private static ControllerCore<Integer> create(
      int stepsPerEpoch, int architecturesPerStep, Optional<SearchSnapshot> saved) {
    return new ControllerCore<>(
        new ControllerSettings(
            SmallSchedule.of(
                    EPOCHS,
                    2,
                    stepsPerEpoch,
                    architecturesPerStep,
                    new SearchSettings.Candidates(3, 1, 0))
                .byProgram(),
            false,
            0,
            new Subject(
                Objectives.REWARD,
                id -> new StreamCursor(id, 0, new float[0]),
                OptionalDouble.empty(),
                Optional.empty(),
                List.of(),
                ResultRules.USUAL,
                new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
            new LeaseDesk.Rules(
                "", Duration.ofMinutes(1), SmallParallelism.of(0, 0, false, 1000), 3, 1000),
            new Checkpoints(Duration.ofDays(1), Duration.ofDays(2)),
            Optional.empty()),
        1,
        saved,
        List.of(),
        new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
        0);
  }

  /**
   * Runs a whole search. Evaluations take 1 to 10 seconds. An idle worker immediately gets the next
   * evaluation, if any remain.
   */
  private void play(int workers, int stepsPerEpoch) {
    core = create(stepsPerEpoch);
    act();
    for (int worker = 0; worker < workers; worker++) {
      request(worker);
    }
    while (!running.isEmpty()) {
      Running next = running.remove();
      now = next.end();
      double reward = random.nextDouble() < failures ? Double.NaN : random.nextDouble();
      core.onDone(
          next.lease().id(),
          id(next.worker()),
          Outcome.Evaluated.of(List.of(Report.of(reward, List.of()))),
          Duration.ZERO,
          now);
      act();
      int busy = running.size();
      request(next.worker());
      boolean isLast = history.size() + busy == EPOCHS * stepsPerEpoch;
      assertThat(running).hasSize(isLast ? busy : busy + 1);
    }
  }

  private void request(int worker) {
    core.onRequest(new WorkerDescription(id(worker), "cpu", ""), Optional.empty(), worker, now);
    act();
  }

  private String id(int worker) {
    return isCluster ? "n" + worker + "-1" : "w" + worker;
  }

  private void act() {
    for (List<ControllerAction<Integer>> actions = core.actions();
        !actions.isEmpty();
        actions = core.actions()) {
      actions.forEach(this::carryOut);
    }
  }

  private void carryOut(ControllerAction<Integer> action) {
    if (action instanceof ControllerAction.Tell<Integer> tell) {
      if (tell.message() instanceof WorkerProtocol.LeaseGranted granted) {
        long time = (long) (SECOND * (1 + 9 * random.nextDouble()));
        running.add(new Running(now + time, tell.worker(), granted.lease()));
      }
    } else if (action instanceof ControllerAction.Draw<Integer> draw) {
      sampledAfter.add((long) history.size());
      core.onDrawn(
          strategy.propose(draw.sample().firstCounter(), draw.sample().count()),
          strategy.version(),
          now);
    } else if (action instanceof ControllerAction.Learn<Integer> learn) {
      core.onLearned(strategy.learn(learn.results(), learn.remembered()), now);
    } else if (action instanceof ControllerAction.RecordHistory<Integer> record) {
      history.addAll(record.lines());
    } else if (action instanceof ControllerAction.RecordEpoch<Integer> record) {
      epochs.add(record.epoch());
    } else if (action instanceof ControllerAction.Save<Integer> save) {
      saved = Optional.of(save.search());
      if (!isDiskSlow) {
        core.onSaved(now);
      }
    } else if (action instanceof ControllerAction.Finish<Integer>) {
      isFinished = true;
    } else if (action instanceof ControllerAction.End<Integer> ended) {
      end = Optional.of(ended.how());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 10", "3, 10", "64, 200", "300, 150"})
  void workers_never_wait_for_each_other(int workers, int stepsPerEpoch) {
    play(workers, stepsPerEpoch);

    assertThat(history).hasSize(EPOCHS * stepsPerEpoch);
    assertThat(epochs).hasSize(EPOCHS);
  }

  @Test
  void a_single_worker_gets_each_architecture_from_a_policy_that_knows_all_earlier_rewards() {
    play(1, 10);

    assertThat(sampledAfter).isEqualTo(ScriptedSearch.range(EPOCHS * 10));
    assertThat(history)
        .extracting(each -> each.origin().policyVersion())
        .isEqualTo(ScriptedSearch.range(EPOCHS * 10));
  }

  @Test
  void the_result_is_the_architecture_with_the_highest_reward_of_the_whole_search() {
    play(3, 20);

    SearchEnd.Completed completed = (SearchEnd.Completed) end.orElseThrow();
    assertThat(completed.best().reward())
        .isEqualTo(history.stream().mapToDouble(Trial::reward).max().orElseThrow());
    assertThat(completed.candidates()).isEmpty();
    assertThat(Metric.BEST_REWARD.of(epochs.get(EPOCHS - 1))).isEqualTo(completed.best().reward());
  }

  @Test
  void a_program_that_always_fails_ends_the_search_early() {
    core = create(100);
    act();
    failUntil(10);

    assertThat(end)
        .hasValue(
            new SearchEnd.Failed("the program failed for each of the first 10 architectures"));
    assertThat(history).hasSize(10);
  }

  @Test
  void a_failed_search_finishes_only_after_the_checkpoint_that_is_being_written() {
    isDiskSlow = true;
    core = create(1);
    act();
    failUntil(EPOCHS);
    assertThat(end).containsInstanceOf(SearchEnd.Failed.class);
    assertThat(isFinished).isFalse();

    saved = Optional.empty();
    core.onSaved(now);
    act();

    assertThat(isFinished).isTrue();
    assertThat(saved).isEmpty();
  }

  @Test
  void each_architecture_of_a_step_counts_as_a_failure() {
    core = create(100, 4, Optional.empty());
    act();
    failUntil(12);

    assertThat(end)
        .hasValue(
            new SearchEnd.Failed("the program failed for each of the first 12 architectures"));
  }

  @Test
  void a_resumed_search_gives_the_program_ten_new_chances() {
    core = create(100);
    act();
    failUntil(9);
    core.onPause(now); // saves a checkpoint
    act();
    running.clear();

    core = create(100, 1, saved);
    act();
    failUntil(18);
    assertThat(end).isEmpty();
    failUntil(19);

    assertThat(end)
        .hasValue(
            new SearchEnd.Failed("the program failed for each of the first 19 architectures"));
  }

  @Test
  void invalid_combinations_go_to_no_second_node_and_use_the_whole_budget() {
    isCluster = true;
    core = create(5);
    core.onExpected(List.of("n0", "n1"), 2, now);
    act();
    reportUntil(5 * EPOCHS, Report.failed("inf").asInvalid());

    assertThat(end.orElseThrow().toString()).contains("every architecture was invalid");
  }

  @Test
  void invalid_combinations_do_not_count_among_the_first_failures() {
    core = create(100);
    act();
    reportUntil(15, Report.failed("inf").asInvalid());
    failUntil(24);
    assertThat(end).isEmpty();
    failUntil(25);
    assertThat(end.orElseThrow().toString())
        .contains("first 10 architectures that were not invalid");
  }

  /** Fails evaluations until the history has the given number of lines. */
  private void failUntil(int lines) {
    reportUntil(lines, Report.failed("it failed"));
  }

  private void reportUntil(int lines, Report report) {
    request(0);
    while (history.size() < lines) {
      Running next = running.remove();
      now = next.end();
      List<Report> failures =
          next.lease().work().architectures().stream().map(architecture -> report).toList();
      core.onDone(next.lease().id(), id(0), Outcome.Evaluated.of(failures), Duration.ZERO, now);
      act();
      request(0);
    }
  }

  @Test
  void the_policy_learns_from_ranks_where_a_failure_is_the_lowest() {
    failures = 0.3;
    play(1, 20);

    List<Double> succeeded = new ArrayList<>();
    Baseline baseline = Baseline.empty(0.95f);
    Set<Boolean> kinds = new HashSet<>();
    for (int step = 0; step < history.size(); step++) {
      double reward = history.get(step).reward();
      if (!Double.isNaN(reward)) {
        succeeded.add(reward);
      }
      long lower = succeeded.stream().filter(other -> other < reward).count();
      long higher = succeeded.stream().filter(other -> !(other <= reward)).count();
      double rank = succeeded.isEmpty() ? 0 : (double) (lower - higher) / succeeded.size();
      baseline = baseline.next(rank);
      assertThat(strategy.learned.get(step).results().advantages())
          .containsExactly(baseline.advantage(rank));
      kinds.add(Objectives.REWARD.succeeded(history.get(step)));
    }
    assertThat(kinds).containsExactlyInAnyOrder(true, false);
    assertThat(epochs)
        .allSatisfy(
            epoch -> assertThat(Metric.MEAN_REWARD.of(epoch).doubleValue()).isBetween(0.0, 1.0));
  }

  @Test
  void a_program_that_falls_behind_is_stopped() {
    core = create(10);
    act();
    request(0);
    request(1);
    Running first = running.remove();
    Running second = running.remove();

    reachRung(first, 0.9);
    assertThat(core.actions()).isEmpty();
    reachRung(second, 0.8);

    assertThat(core.actions())
        .containsExactly(
            new ControllerAction.Tell<>(
                second.worker(), new WorkerProtocol.StopEvaluation(second.lease().id())));
  }

  @Test
  void an_early_reward_is_not_shown_as_the_best_while_the_leader_still_runs() {
    core = create(10);
    act();
    request(0);
    Running stopped = running.remove();

    core.onDone(
        stopped.lease().id(),
        id(0),
        Outcome.Evaluated.of(List.of(Report.of(0.9, List.of()).asLast())),
        Duration.ZERO,
        now);

    assertThat(Metric.BEST_REWARD.of(core.status().standing()).doubleValue()).isNaN();
  }

  private void reachRung(Running program, double reward) {
    core.onRung(
        program.lease().id(),
        id(program.worker()),
        0,
        Report.of(reward, List.of()),
        program.worker());
  }

  @Test
  void a_rung_of_a_worker_that_has_lost_its_lease_is_ignored() {
    core = create(10);
    act();
    request(0);
    request(1);
    Running first = running.remove();
    Running second = running.remove();
    core.onFailed(first.lease().id(), id(first.worker()), "the worker was interrupted", true, now);
    core.actions();

    reachRung(first, 0.9);
    reachRung(second, 0.8);

    // the reward of 0.9 does not count, because its evaluation was interrupted
    assertThat(core.actions()).isEmpty();
  }

  @Test
  void a_search_without_any_success_fails() {
    failures = 1;
    play(2, 2);

    assertThat(end.orElseThrow())
        .isEqualTo(
            new SearchEnd.Failed(
                "the program failed for every architecture. Correct it, and start a new search or resume this one with more epochs or a larger budget. As long as no trial has a result, a resume may also change the command and the objectives, as in nas resume RUN --config FILE"));
  }

  /** Plays until nothing runs. A worker for which the test is true fails at once. */
  private void playNodes(BiPredicate<Integer, Long> fails, int trials) {
    while (!running.isEmpty() && history.size() < trials && end.isEmpty()) {
      Running next =
          running.stream()
              .filter(one -> fails.test(one.worker(), one.lease().taskId()))
              .findFirst()
              .orElseGet(running::element);
      running.remove(next);
      boolean hasFailed = fails.test(next.worker(), next.lease().taskId());
      now = hasFailed ? now : Math.max(now, next.end());
      attempts.add(next);
      Report report =
          hasFailed ? Report.failed("no data") : Report.of(random.nextDouble(), List.of());
      core.onDone(
          next.lease().id(),
          id(next.worker()),
          Outcome.Evaluated.of(List.of(report)),
          Duration.ZERO,
          now);
      act();
      request(next.worker());
    }
  }

  private void join(int nodes) {
    isCluster = true;
    core = create(10);
    act();
    IntStream.range(0, nodes).forEach(this::request);
  }

  @ParameterizedTest
  @CsvSource({"2", "3", "8"})
  void broken_nodes_spend_no_budget_and_are_set_aside(int nodes) {
    join(nodes);
    playNodes((worker, task) -> worker > 0, 40);
    assertThat(history).hasSize(40).allMatch(trial -> trial.result().isComplete());
    assertThat(core.status().workers())
        .filteredOn(WorkerStatus::isSetAside)
        .hasSize(nodes - 1)
        .allMatch(worker -> worker.idle().endsWith("no data"));
  }

  @Test
  void a_repaired_node_works_again() {
    join(2);
    playNodes((worker, task) -> worker == 1, 5);
    assertThat(core.status().workers()).anyMatch(WorkerStatus::isSetAside);
    playNodes((worker, task) -> false, 40);
    assertThat(history)
        .filteredOn(trial -> trial.origin().worker().equals(id(1)))
        .hasSizeGreaterThan(10);
  }

  @Test
  void a_trial_that_fails_on_two_sound_nodes_counts_as_failed() {
    join(4);
    playNodes((worker, task) -> task == 20, 40);
    assertThat(history)
        .hasSize(40)
        .filteredOn(trial -> trial.result().hasFailed())
        .extracting(Trial::step)
        .containsExactly(20L);
    assertThat(attempts)
        .filteredOn(one -> one.lease().taskId() == 20)
        .extracting(Running::worker)
        .hasSize(2)
        .doesNotHaveDuplicates();
    assertThat(core.status().workers()).noneMatch(WorkerStatus::isSetAside);
  }

  @Test
  void a_program_that_fails_on_all_nodes_ends_the_search() {
    join(5);
    playNodes((worker, task) -> true, 40);
    assertThat(end).containsInstanceOf(SearchEnd.Failed.class);
    assertThat(attempts).hasSizeLessThan(40);
  }

  @Test
  void failures_wait_for_a_node_that_is_still_preparing() {
    join(1);
    core.onExpected(List.of("n0", "n1"), 2, now);
    playNodes((worker, task) -> worker == 0, 40);
    assertThat(history).isEmpty();
    assertThat(attempts).hasSize(2);
    request(1);
    playNodes((worker, task) -> worker == 0, 40);
    assertThat(history).hasSize(40).allMatch(trial -> trial.result().isComplete());
  }

  @Test
  void a_search_that_has_only_its_broken_node_left_waits_for_the_repair() {
    join(2);
    playNodes((worker, task) -> worker == 1, 39);
    running.clear();
    core.onWorkerGone(id(0), 0, now);
    for (boolean isBroken : List.of(true, true, false)) {
      assertThat(history).hasSize(39);
      now += 400 * SECOND;
      core.onTick(now);
      act();
      playNodes((worker, task) -> isBroken, 40);
    }
    assertThat(history).hasSize(40).allMatch(trial -> trial.result().isComplete());
  }

  @Test
  void every_search_ends_however_its_nodes_fail() {
    for (int seed = 0; seed < 200; seed++) {
      ProgramSearchTest search = new ProgramSearchTest();
      Random chance = new Random(seed);
      double[] rates = chance.doubles(2 + seed % 4).toArray();
      search.join(rates.length);
      for (int pause = 0; pause < 100 && search.end.isEmpty(); pause++) {
        search.playNodes((worker, task) -> chance.nextDouble() < rates[worker], 40);
        search.now += 30 * SECOND;
        search.core.onTick(search.now);
        search.act();
      }
      assertThat(search.end).as("seed " + seed).isPresent();
      assertThat(search.history).extracting(Trial::step).doesNotHaveDuplicates();
    }
  }
}
