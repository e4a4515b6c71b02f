package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.Cells;
import org.actornas.controller.FakeStrategy;
import org.actornas.controller.lease.LeaseDesk;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/** Tests the core with a policy that answers immediately and with scripted workers. */
class ControllerCoreTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration TASK_TIME = Duration.ofMillis(1);
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final Duration MAX_AGE = Duration.ofMinutes(5);
  private static final int MAX_ATTEMPTS = 3;
  private static final int STALL_TIMEOUTS = 5;

  /** Two epochs, each with two training and two evaluation tasks, plus three candidates. */
  private static final int TASKS = 2 * 4 + 3;

  /** The core's messages to the recorder and the listener. */
  private final Deque<ControllerAction<FakeWorker>> news = new ArrayDeque<>();

  /** Checkpoints that are being written. */
  private final Deque<Saved> saves = new ArrayDeque<>();

  private final List<Architecture> buffer = new ArrayList<>();
  private FakeStrategy strategy = new FakeStrategy(-1);
  private ControllerCore<FakeWorker> core = create(false, Optional.empty());
  private boolean diskAnswers = true;
  private boolean policyAnswers = true;
  private Optional<Runnable> policyCall = Optional.empty();
  private long term;
  private long now;
  private int retrained;

  /** A checkpoint, with the policy at that moment. */
  private record Saved(
      ControllerAction.Save<FakeWorker> save, PolicySnapshot policy, List<Architecture> buffer) {}

  @Test
  void a_search_goes_from_its_first_lease_to_the_best_candidate() {
    begin(false);
    FakeWorker first = worker("w1");
    FakeWorker second = worker("w2");

    boolean goesOn = true;
    while (goesOn) {
      goesOn = first.doOneTask();
      goesOn &= second.doOneTask();
    }

    assertThat(epoch().epoch()).isEqualTo(1);
    assertThat(epoch().epoch()).isEqualTo(2);
    ControllerAction.End<?> ended = ended();
    SearchEnd.Completed completed = (SearchEnd.Completed) ended.how();
    assertThat(completed.candidates()).hasSize(3);
    assertThat(completed.best())
        .isEqualTo(
            completed.candidates().stream()
                .min(Comparator.comparingDouble(Objectives.PERPLEXITY::of))
                .orElseThrow());
    assertThat(ended.epochs()).isEqualTo(2);
    assertThat(strategy.learned).hasSize(4).allMatch(update -> update.remembered().isEmpty());
  }

  @Test
  void the_time_of_each_phase_and_the_work_are_reported() {
    begin(false);
    worker("w1").doTasks(2 * 4 + 3);

    epoch();
    epoch();
    Effort effort = ended().effort();
    assertThat(effort.nanos())
        .containsEntry(Phase.SHARED, TASK_TIME.multipliedBy(4).toNanos())
        .containsEntry(Phase.CONTROLLER, TASK_TIME.multipliedBy(4).toNanos())
        .containsEntry(Phase.DERIVATION, TASK_TIME.multipliedBy(3).toNanos());
    assertThat(effort.minibatches()).isEqualTo(2 * 3);
    assertThat(effort.evaluatedTokens()).isEqualTo(100 * (2 * 4 + 3));
  }

  @Test
  void the_worker_that_has_waited_longest_gets_the_task() {
    begin(false);
    FakeWorker first = worker("w1");
    FakeWorker second = worker("w2");
    FakeWorker third = worker("w3");
    first.ask();
    second.ask();
    third.ask();

    Lease one = first.lease();
    Lease other = second.lease();
    assertThat(List.of(one.taskId(), other.taskId())).containsExactly(0L, 1L);
    third.expectNothing();

    // the third worker gets a task only after both training tasks are complete
    first.answer(one);
    first.ask();
    second.answer(other);
    assertThat(third.lease().taskId()).isEqualTo(2);
  }

  @Test
  void the_task_of_a_worker_that_dies_goes_to_another_with_the_next_attempt() {
    begin(false);
    FakeWorker dying = worker("w1");
    FakeWorker second = worker("w2");
    FakeWorker waiting = worker("w3");
    dying.ask();
    Lease lost = dying.lease();
    second.ask();
    second.lease();
    waiting.ask();

    dying.die();

    Lease again = waiting.lease();
    assertThat(again.taskId()).isEqualTo(lost.taskId());
    assertThat(again.id().attempt()).isEqualTo(2);
    assertThat(again.work())
        .usingRecursiveComparison()
        .ignoringFields("inRound")
        .isEqualTo(lost.work());
    assertThat(core.status().workers()).extracting(WorkerStatus::id).containsExactly("w2", "w3");
  }

  @Test
  void a_lease_that_is_not_renewed_goes_to_another() {
    begin(false);
    FakeWorker hanging = worker("w1");
    FakeWorker renewing = worker("w2");
    FakeWorker waiting = worker("w3");
    hanging.ask();
    renewing.ask();
    waiting.ask();
    Lease lost = hanging.lease();
    Lease kept = renewing.lease();

    pass(TIMEOUT.dividedBy(2));
    renewing.renew(kept);
    pass(TIMEOUT.dividedBy(2).plusSeconds(3));

    Lease again = waiting.lease();
    assertThat(again.taskId()).isEqualTo(lost.taskId());
    assertThat(again.id().attempt()).isEqualTo(2);
    renewing.expectNothing();
    hanging.renew(lost);
    assertThat(hanging.next()).isEqualTo(new WorkerProtocol.LeaseRevoked(lost.id()));
  }

  @Test
  void a_worker_that_read_another_corpus_is_rejected_with_both_hashes() {
    begin(false);
    FakeWorker stranger = worker("w1");

    core.onRequest(new WorkerDescription("w1", "cpu", "other"), Optional.empty(), stranger, now);
    act();

    assertThat(((WorkerProtocol.WorkerRejected) stranger.next()).reason())
        .contains("other")
        .contains("corpus-1");
    assertThat(core.status().workers()).isEmpty();
  }

  @Test
  void a_task_that_fails_too_often_ends_the_search_with_the_reason() {
    begin(false);
    FakeWorker worker = worker("w1");
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      worker.ask();
      Lease lease = worker.lease();
      assertThat(lease.id().attempt()).isEqualTo(attempt);
      worker.fail(lease, "device lost");
    }

    assertThat(ended().how())
        .isEqualTo(
            new SearchEnd.Failed(
                "workers failed 3 times (nas.workers.max-attempts) at task 0 (train-shared); the last time: device lost"));
    assertThat(worker.next()).isEqualTo(new WorkerProtocol.SearchEnded());
    assertThat(news).containsExactly(new ControllerAction.Finish<>());
  }

  @Test
  void a_training_from_scratch_that_fails_too_often_does_not_end_the_search() {
    retrained = 2;
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(TASKS);
    for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      worker.ask();
      Lease lease = worker.lease();
      assertThat(lease.work()).isInstanceOf(Work.TrainModel.class);
      worker.fail(lease, "out of memory");
    }

    worker.doTasks(1);

    assertThat(ended().how()).isInstanceOf(SearchEnd.Completed.class);
  }

  @Test
  void a_search_stopped_before_any_evaluation_has_no_best() {
    begin(false);

    core.onStop("enough", now);
    act();

    assertThat(ended().how())
        .isEqualTo(new SearchEnd.Stopped("enough", Optional.empty(), List.of()));
  }

  @Test
  void the_status_has_the_progress_and_the_lease_of_each_worker() {
    begin(false);
    FakeWorker busy = worker("w1");
    FakeWorker also = worker("w2");
    FakeWorker idle = worker("w3");
    busy.doTasks(1);
    busy.ask();
    busy.lease();
    also.ask();
    idle.ask();

    Status status = core.status();

    assertThat(status.standing().epoch()).isEqualTo(1);
    assertThat(status.standing().epochs()).isEqualTo(2);
    assertThat(status.standing().phase()).isEqualTo("shared");
    assertThat(status.standing().done()).isEqualTo(2);
    assertThat(status.standing().total()).isEqualTo(3);
    assertThat(Metric.BASELINE.of(status.standing()).doubleValue())
        .as("before the first reward")
        .isNaN();
    assertThat(status.workers())
        .extracting(WorkerStatus::id, WorkerStatus::device, WorkerStatus::tasksDone)
        .containsExactly(tuple("w1", "cpu", 1L), tuple("w2", "cpu", 0L), tuple("w3", "cpu", 0L));
    assertThat(status.workers())
        .extracting(worker -> worker.lease().map(WorkerStatus.HeldLease::kind))
        .containsExactly(Optional.of("train-shared"), Optional.empty(), Optional.empty());
  }

  @Test
  void a_paused_search_leases_nothing_until_it_is_resumed() {
    begin(false);
    FakeWorker worker = worker("w1");
    worker.ask();
    Lease first = worker.lease();

    core.onPause(now);
    act();
    worker.answer(first);
    worker.ask();
    assertThat(core.status().standing().done()).as("what was leased counts").isPositive();
    worker.expectNothing();
    core.onContinue(now);
    act();

    assertThat(worker.lease().taskId()).isNotEqualTo(first.taskId());
  }

  @Test
  void a_new_actor_with_a_known_name_replaces_the_old_one() {
    begin(false);
    FakeWorker old = worker("w1");
    old.ask();
    Lease lost = old.lease();

    FakeWorker young = worker("w1");
    young.ask();

    Lease again = young.lease();
    assertThat(again.taskId()).isEqualTo(lost.taskId());
    assertThat(again.id().attempt()).isEqualTo(2);
    assertThat(core.status().workers()).hasSize(1);

    // the end of the old actor does not affect the lease of the new one
    old.die();
    young.renew(again);
    young.expectNothing();
    assertThat(core.status().workers())
        .containsExactly(
            new WorkerStatus(
                "w1",
                "cpu",
                Optional.of(new WorkerStatus.HeldLease(again.id(), "train-shared")),
                0,
                ""));
  }

  @Test
  void a_worker_that_requests_work_without_a_lease_gets_its_task_again() {
    begin(false);
    FakeWorker worker = worker("w1");
    worker.ask();
    Lease unheard = worker.lease();

    worker.ask();

    Lease again = worker.lease();
    assertThat(again.taskId()).isEqualTo(unheard.taskId());
    assertThat(again.id().attempt()).isEqualTo(2);
    assertThat(again.work()).isEqualTo(unheard.work());
  }

  @Test
  void a_search_whose_only_worker_hangs_fails_with_the_reason() {
    begin(false);
    FakeWorker hanging = worker("w1");
    hanging.ask();
    Lease lease = hanging.lease();
    // a worker that hangs renews its lease without progress
    hanging.renew(lease);

    pass(TIMEOUT.multipliedBy(STALL_TIMEOUTS));
    assertThat(news).isEmpty();
    pass(TIMEOUT);

    assertThat(((SearchEnd.Failed) ended().how()).reason())
        .startsWith(
            "no worker made progress for 50 s, which is nas.workers.lease-timeout = 10 s times nas.workers.stall-timeouts = 5. 2 tasks are open; workers: ")
        .contains("w1");
  }

  @Test
  void a_worker_that_computes_for_long_keeps_the_search_alive() {
    begin(false);
    FakeWorker slow = worker("w1");
    slow.ask();
    Lease lease = slow.lease();

    for (int renewal = 0; renewal < 4 * STALL_TIMEOUTS; renewal++) {
      pass(TIMEOUT.dividedBy(2));
      slow.renew(lease);
    }
    slow.answer(lease);

    assertThat(core.status().standing().done()).isEqualTo(2);
    assertThat(news).isEmpty();
  }

  @Test
  void a_worker_that_withdraws_its_request_gets_no_lease_unless_one_is_on_its_way() {
    begin(false);
    FakeWorker first = worker("first");
    FakeWorker second = worker("second");
    FakeWorker idle = worker("idle");
    first.ask();
    second.ask();
    idle.ask(); // gets no lease, because there are only two tasks
    Lease lease = first.lease();
    Lease other = second.lease();

    idle.withdraw();
    assertThat(idle.next()).isEqualTo(new WorkerProtocol.Dismissed());
    first.withdraw();
    first.expectNothing();

    second.fail(other, "out of memory");
    second.ask();
    second.expectNothing(); // while another worker could still take the task
    first.answer(lease);
    assertThat(second.lease().id().attempt()).isEqualTo(2);
    first.withdraw();
    assertThat(first.next()).isEqualTo(new WorkerProtocol.Dismissed());
    idle.expectNothing();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void a_restored_search_leases_its_open_tasks_again_and_counts_all_its_work(int tasksBefore) {
    begin(true);
    worker("w1").doTasks(TASKS);
    ControllerAction.End<?> expected = ended();
    List<FakeStrategy.Update> learned = strategy.learned;
    buffer.clear();
    strategy = new FakeStrategy(-1);
    begin(true);
    FakeWorker before = worker("w1");
    before.doTasks(tasksBefore);
    before.die();
    core.onPause(now); // saves a checkpoint
    act();
    Saved saved = saves.getLast();

    strategy = new FakeStrategy(-1);
    strategy.restore(saved.policy());
    buffer.clear();
    buffer.addAll(saved.buffer());
    begin(true, Optional.of(saved.save().search()));
    worker("w1").doTasks(TASKS - tasksBefore);

    assertThat(ended()).isEqualTo(expected);
    assertThat(learned).endsWith(strategy.learned.toArray(FakeStrategy.Update[]::new));
  }

  @Test
  void every_evaluation_and_every_epoch_is_recorded_in_order() {
    begin(false);
    worker("w1").doTasks(TASKS);

    List<String> recorded = new ArrayList<>();
    for (ControllerAction<FakeWorker> action : news) {
      if (action instanceof ControllerAction.RecordHistory<FakeWorker> history) {
        recorded.add(history.lines().get(0).stage().label() + " " + history.lines().size());
      } else if (action instanceof ControllerAction.RecordEpoch<FakeWorker> record) {
        recorded.add("epoch " + record.epoch().epoch());
        // two training leases and two evaluation leases
        assertThat(record.took()).isEqualTo(TASK_TIME.multipliedBy(4));
      }
    }
    assertThat(recorded)
        .containsExactly(
            "controller 2",
            "controller 2",
            "epoch 1",
            "controller 2",
            "controller 2",
            "epoch 2",
            "derivation 1",
            "derivation 1",
            "derivation 1");
  }

  @Test
  void the_memory_is_filled_at_the_end_of_an_epoch_and_sampled_before_an_update() {
    begin(true);
    FakeWorker worker = worker("w1");
    worker.doTasks(4);

    // the buffer starts at cell 7, because training used 3 cells and the controller steps used 4
    assertThat(buffer).isEqualTo(Cells.cells(7, 5));
    worker.doTasks(4);

    assertThat(strategy.learned.get(1).remembered()).isEmpty();
    assertThat(strategy.learned.get(2).remembered()).isEqualTo(Cells.cells(7, 4));
    assertThat(Metric.BUFFER_SIZE.of(core.status().standing())).isEqualTo(10);
  }

  @Test
  void the_strategy_begins_an_update_while_its_cells_are_evaluated() {
    begin(true);
    FakeWorker worker = worker("w1");
    worker.doTasks(4 + 2); // all of epoch 1, then the shared training of epoch 2

    assertThat(strategy.prepared).containsExactly(Cells.cells(7, 4));
    assertThat(strategy.learned).hasSize(2);
    worker.doTasks(1);

    assertThat(strategy.learned.get(2).remembered()).isEqualTo(Cells.cells(7, 4));
    assertThat(strategy.prepared).hasSize(2);
  }

  @Test
  void a_policy_that_fails_ends_the_search_without_a_checkpoint() {
    begin(false);
    worker("w1").doTasks(1);

    core.onPolicyFailed("out of memory");
    act();

    assertThat(ended().how()).isEqualTo(new SearchEnd.Failed("the policy failed: out of memory"));
    assertThat(news).containsExactly(new ControllerAction.Finish<>());
    assertThat(saves).isEmpty();
  }

  @Test
  void a_failed_proposal_ends_the_search_with_a_checkpoint() {
    policyAnswers = false;
    diskAnswers = false;
    begin(false);
    worker("w1").ask();

    core.onProposalFailed("a typo", now);
    act();

    assertThat(ended().how()).isEqualTo(new SearchEnd.Failed("a typo"));
    assertThat(saves).singleElement().matches(saved -> saved.save().isLast());
  }

  @Test
  void a_search_without_a_finite_candidate_fails() {
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(2 * 4);
    for (int candidate = 0; candidate < 3; candidate++) {
      worker.ask();
      double perplexity = candidate == 1 ? Double.NaN : Double.POSITIVE_INFINITY;
      worker.answer(
          worker.lease(),
          new Outcome.Evaluated(
              List.of(Objective.PERPLEXITY.report(perplexity, 80 / perplexity)), 100, 1));
    }

    assertThat(((SearchEnd.Failed) ended().how()).reason())
        .startsWith("the search diverged: none of its 3 final candidates has a finite perplexity");
  }

  @Test
  void candidates_that_cannot_run_have_not_diverged() {
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(2 * 4);
    for (int candidate = 0; candidate < 3; candidate++) {
      worker.ask();
      worker.answer(
          worker.lease(),
          new Outcome.Evaluated(List.of(Report.failed("It is too deep").asInvalid()), 0, 1));
    }

    assertThat(((SearchEnd.Failed) ended().how()).reason())
        .isEqualTo("none of the 3 final candidates can run. It is too deep.");
  }

  @Test
  void a_search_that_is_stopped_ends_with_the_best_so_far_and_tells_all_workers() {
    begin(false);
    FakeWorker first = worker("w1");
    FakeWorker second = worker("w2");
    first.doTasks(3);
    second.ask();
    Lease running = second.lease();

    core.onStop("enough", now);
    act();

    SearchEnd.Stopped stopped = (SearchEnd.Stopped) ended().how();
    assertThat(stopped.reason()).isEqualTo("enough");
    assertThat(stopped.best()).isPresent();
    assertThat(first.next()).isEqualTo(new WorkerProtocol.SearchEnded());
    assertThat(second.next()).isEqualTo(new WorkerProtocol.SearchEnded());
    assertThat(news).containsExactly(new ControllerAction.Finish<>());
    second.answer(running);
    core.onStop("again", now);
    act();
    assertThat(news).hasSize(1);
    assertThat(core.status().standing().done()).isEqualTo(1);
  }

  // ---- checkpoints

  @Test
  void a_checkpoint_is_saved_at_each_interval_in_which_something_happened() {
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(1);
    worker.die();
    pass(INTERVAL.minus(TASK_TIME).minusNanos(1));
    assertThat(saves).isEmpty();

    pass(Duration.ofNanos(1));
    pass(INTERVAL);
    assertThat(saves).hasSize(1);
    worker.doTasks(1);

    assertThat(saves).hasSize(2);
  }

  @Test
  void the_end_of_an_epoch_a_pause_and_the_end_are_saved_at_once() {
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(4);
    assertThat(saves).hasSize(1);
    assertThat(saves.getLast().save().search().point().epoch()).isEqualTo(2);

    core.onPause(now);
    act();
    assertThat(saves).hasSize(2);
    core.onContinue(now);
    act();
    worker.doTasks(TASKS - 4);

    assertThat(saves).hasSize(4);
    assertThat(saves.getLast().save().isLast()).isTrue();
    assertThat(saves.getLast().save().search().point().phase()).isEqualTo(Phase.DONE);
  }

  @Test
  void a_checkpoint_waits_for_the_answer_of_the_policy() {
    begin(false);
    policyAnswers = false;
    worker("w1").doTasks(2);
    pass(INTERVAL);
    assertThat(saves).isEmpty();

    policyCall.orElseThrow().run();
    act();

    assertThat(saves).hasSize(1);
  }

  @Test
  void the_end_of_a_search_that_is_stopped_is_saved_after_the_answer_of_the_policy() {
    begin(false);
    policyAnswers = false;
    worker("w1").doTasks(2);
    core.onStop("enough", now);
    act();
    assertThat(saves).isEmpty();

    policyCall.orElseThrow().run();
    act();

    assertThat(saves)
        .singleElement()
        .satisfies(saved -> assertThat(saved.save().isLast()).isTrue());
    assertThat(news).endsWith(new ControllerAction.Finish<>());
  }

  @Test
  void one_checkpoint_is_saved_at_a_time_while_the_search_continues() {
    diskAnswers = false;
    begin(false);
    worker("w1").doTasks(TASKS);
    assertThat(saves).hasSize(1);
    assertThat(ended().how()).isInstanceOf(SearchEnd.Completed.class);
    assertThat(news).isEmpty();

    core.onSaved(now);
    act();
    assertThat(saves).hasSize(2);
    core.onSaved(now);
    act();

    assertThat(news).containsExactly(new ControllerAction.Finish<>());
  }

  @Test
  void a_search_continues_without_checkpoints_until_the_last_one_is_too_old() {
    diskAnswers = false;
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(4);
    core.onNotSaved("No space left on device", now);
    act();
    assertThat(core.status().lastFailure()).contains("No space left on device");
    worker.doTasks(1);
    worker.die();

    pass(MAX_AGE);
    core.onNotSaved("No space left on device", now);
    act();
    worker.ask();
    worker.expectNothing();
    pass(INTERVAL);
    assertThat(saves).hasSize(3);
    core.onSaved(now);
    act();

    assertThat(core.status().lastFailure()).isEmpty();
    worker.answer(worker.lease());
  }

  @Test
  void a_disk_that_does_not_answer_for_too_long_stops_leasing() {
    diskAnswers = false;
    begin(false);
    FakeWorker worker = worker("w1");
    worker.doTasks(4);
    assertThat(saves).hasSize(1);
    worker.die();

    pass(MAX_AGE.plusNanos(1));
    worker.ask();
    worker.expectNothing();
    core.onSaved(now);
    act();

    worker.answer(worker.lease());
  }

  @Test
  void a_paused_search_reports_when_it_is_saved() {
    diskAnswers = false;
    begin(false);
    worker("w1").doTasks(4);
    core.onPause(now);
    act();
    core.onSaved(now); // the end-of-epoch checkpoint
    act();
    assertThat(news).doesNotContain(new ControllerAction.Rest<>());

    core.onSaved(now);
    act();

    assertThat(news).endsWith(new ControllerAction.Rest<>());
  }

  @Test
  void an_end_that_cannot_be_saved_breaks_the_search() {
    diskAnswers = false;
    begin(false);
    core.onStop("enough", now);
    act();

    core.onNotSaved("No space left on device", now);
    act();

    assertThat(news)
        .endsWith(new ControllerAction.Break<>("its end cannot be saved: No space left on device"));
  }

  // ---- test fixtures

  private final class FakeWorker {
    private final Deque<WorkerProtocol> inbox = new ArrayDeque<>();
    private final String id;

    FakeWorker(String id) {
      this.id = id;
    }

    WorkerProtocol next() {
      return inbox.removeFirst();
    }

    void ask() {
      core.onRequest(new WorkerDescription(id, "cpu", "corpus-1"), Optional.empty(), this, now);
      act();
    }

    void withdraw() {
      core.onWithdraw(id, Optional.empty(), this);
      act();
    }

    Lease lease() {
      return ((WorkerProtocol.LeaseGranted) next()).lease();
    }

    void renew(Lease lease) {
      core.onRenew(lease.id(), id, this, now);
      act();
    }

    void answer(Lease lease) {
      answer(lease, SmallSchedule.outcome(lease.work()));
    }

    void answer(Lease lease, Outcome outcome) {
      core.onDone(lease.id(), id, outcome, Duration.ZERO, now);
      act();
    }

    void fail(Lease lease, String reason) {
      core.onFailed(lease.id(), id, reason, false, now);
      act();
    }

    void die() {
      core.onWorkerGone(id, this, now);
      act();
    }

    /** Requests and does a task, which takes {@link #TASK_TIME}. Returns false if there is none. */
    boolean doOneTask() {
      ask();
      WorkerProtocol answer = next();
      if (answer instanceof WorkerProtocol.LeaseGranted granted) {
        now += TASK_TIME.toNanos();
        answer(granted.lease());
        return true;
      }
      assertThat(answer).isEqualTo(new WorkerProtocol.SearchEnded());
      return false;
    }

    void doTasks(int count) {
      for (int task = 0; task < count; task++) {
        assertThat(doOneTask()).isTrue();
      }
    }

    void expectNothing() {
      assertThat(inbox).isEmpty();
    }
  }

  private FakeWorker worker(String id) {
    return new FakeWorker(id);
  }

  private EpochSummary epoch() {
    return next(ControllerAction.RecordEpoch.class).epoch();
  }

  private ControllerAction.End<?> ended() {
    return next(ControllerAction.End.class);
  }

  /** Returns the next action of the given type and discards all earlier actions. */
  private <A> A next(Class<A> kind) {
    while (!kind.isInstance(news.element())) {
      news.removeFirst();
    }
    return kind.cast(news.removeFirst());
  }

  private void pass(Duration duration) {
    now += duration.toNanos();
    core.onTick(now);
    act();
  }

  private void begin(boolean usesMemory) {
    begin(usesMemory, Optional.empty());
  }

  private void begin(boolean usesMemory, Optional<SearchSnapshot> saved) {
    core = create(usesMemory, saved);
    act();
  }

  private ControllerCore<FakeWorker> create(boolean usesMemory, Optional<SearchSnapshot> saved) {
    return new ControllerCore<>(
        new ControllerSettings(
            SmallSchedule.of(2, 2, 2, 2, new SearchSettings.Candidates(3, 1, retrained)),
            usesMemory,
            0,
            new Subject(
                Objectives.PERPLEXITY,
                id -> new StreamCursor(id, 0, new float[0]),
                OptionalDouble.of(2000),
                Optional.empty(),
                List.of(),
                ResultRules.advising(Remedy.DIVERGED_SEARCH),
                new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE)),
            new LeaseDesk.Rules(
                "corpus-1",
                TIMEOUT,
                SmallParallelism.of(0, 0, false, 1000),
                MAX_ATTEMPTS,
                STALL_TIMEOUTS),
            new ControllerSettings.Checkpoints(INTERVAL, MAX_AGE),
            Optional.empty()),
        ++term,
        saved,
        List.of(),
        new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
        now);
  }

  /** Carries out the actions of the core until there are none. */
  private void act() {
    for (List<ControllerAction<FakeWorker>> actions = core.actions();
        !actions.isEmpty();
        actions = core.actions()) {
      actions.forEach(this::act);
    }
  }

  private void act(ControllerAction<FakeWorker> action) {
    if (action instanceof ControllerAction.Tell<FakeWorker> tell) {
      tell.worker().inbox.addLast(tell.message());
    } else if (action instanceof ControllerAction.Draw<FakeWorker> draw) {
      answer(
          () ->
              core.onDrawn(
                  strategy.propose(draw.sample().firstCounter(), draw.sample().count()),
                  strategy.version(),
                  now));
    } else if (action instanceof ControllerAction.Prepare<FakeWorker> prepare) {
      strategy.prepare(prepare.remembered());
    } else if (action instanceof ControllerAction.Learn<FakeWorker> learn) {
      answer(() -> core.onLearned(strategy.learn(learn.results(), learn.remembered()), now));
    } else if (action instanceof ControllerAction.Store<FakeWorker> store) {
      buffer.addAll(store.cells());
      core.onStored(buffer.size(), now);
    } else if (action instanceof ControllerAction.Remember<FakeWorker> remember) {
      core.onRemembered(List.copyOf(buffer.subList(0, remember.count())), now);
    } else if (action instanceof ControllerAction.Save<FakeWorker> save) {
      saves.addLast(new Saved(save, strategy.snapshot(), List.copyOf(buffer)));
      if (diskAnswers) {
        core.onSaved(now);
      }
    } else if (!(action instanceof ControllerAction.Watch<FakeWorker>
        || action instanceof ControllerAction.MergeRound<FakeWorker>
        || action instanceof ControllerAction.Wake<FakeWorker>)) {
      news.addLast(action);
    }
  }

  private void answer(Runnable call) {
    if (policyAnswers) {
      call.run();
    } else {
      policyCall = Optional.of(call);
    }
  }
}
