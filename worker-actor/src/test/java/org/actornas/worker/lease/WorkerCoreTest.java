package org.actornas.worker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.WorkerProtocol.Dismissed;
import org.actornas.protocol.WorkerProtocol.LeaseGranted;
import org.actornas.protocol.WorkerProtocol.LeaseRevoked;
import org.actornas.protocol.WorkerProtocol.SearchEnded;
import org.actornas.protocol.WorkerProtocol.StopEvaluation;
import org.actornas.protocol.WorkerProtocol.WorkerRejected;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.EdgeBlocks;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.StepMeter;
import org.actornas.worker.lease.WorkerAction.Compute;
import org.actornas.worker.lease.WorkerAction.End;
import org.actornas.worker.lease.WorkerAction.GiveBack;
import org.actornas.worker.lease.WorkerAction.Pull;
import org.actornas.worker.lease.WorkerAction.Push;
import org.actornas.worker.lease.WorkerAction.Remind;
import org.actornas.worker.lease.WorkerAction.Renew;
import org.actornas.worker.lease.WorkerAction.Report;
import org.actornas.worker.lease.WorkerAction.Request;
import org.actornas.worker.lease.WorkerAction.Withdraw;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class WorkerCoreTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(9);
  private static final Architecture CHAIN = Architecture.of(0, 0, 1, 1, 2);
  private static final Architecture STAR = Architecture.of(3, 0, 0, 0, 1);
  private static final List<BlockName> CHAIN_BLOCKS = EdgeBlocks.touchedBy(List.of(CHAIN));
  private static final Outcome.Evaluated EVALUATED =
      new Outcome.Evaluated(List.of(Objective.PERPLEXITY.report(50, 1.6)), 100, 9);
  private static final org.actornas.protocol.work.Report REPORT =
      org.actornas.protocol.work.Report.of(0.5, List.of());
  private static final Outcome.Trained TRAINED =
      new Outcome.Trained(4, 1, 0, new StreamCursor(0, 30, new float[] {1}));
  private static final Outcome.Trained REPORTED =
      new Outcome.Trained(4, 1, 0, new StreamCursor(0, 30, new float[0]));

  private final AtomicLong progress = new AtomicLong();
  private final Map<String, Remind> reminders = new HashMap<>();
  private final WorkerCore core =
      new WorkerCore(
          "worker-1",
          new WorkerSettings(TIMEOUT, Duration.ofMillis(500), Duration.ofMillis(800)),
          work -> EdgeBlocks.touchedBy(work.architectures()),
          progress::get,
          () -> NOPLogger.NOP_LOGGER);

  // ---- requests

  @Test
  void a_worker_requests_work_until_somebody_answers() {
    assertThat(actions()).containsExactly(new Request(Optional.empty()));
    assertThat(delayOf("request")).isEqualTo(TIMEOUT);
    assertThat(due("request")).containsExactly(new Request(Optional.empty()));
    grant(training(1, CHAIN));

    assertThat(due("request")).isEmpty();
  }

  @Test
  void a_worker_requests_the_next_lease_when_the_engine_is_nearly_done() {
    Compute computing = begin(training(1, CHAIN));

    core.onNearlyDone(computing.task());

    assertThat(actions()).containsExactly(new Request(Optional.of(training(1, CHAIN).id())));
  }

  @Test
  void a_request_that_is_open_when_a_task_is_done_is_not_repeated() {
    Compute computing = begin(training(1, CHAIN));
    core.onNearlyDone(computing.task());
    actions();

    assertThat(finish(computing, 6, 1f)).hasOnlyElementsOfType(Report.class);
  }

  @Test
  void a_task_that_is_leased_twice_is_done_once_and_reported_under_its_last_lease() {
    Compute computing = begin(training(1, CHAIN));
    core.onNearlyDone(computing.task());
    actions();
    Lease again = new Lease(new LeaseId(1, 2, 1), TIMEOUT, training(1, CHAIN).work(), 0, 0);

    // the repeated lease uses up the worker's request for its next task, so the worker sends a new
    // request
    assertThat(grant(again)).containsExactly(new Request(Optional.of(again.id())));
    assertThat(finish(computing, 6, 1f)).contains(new Report(again.id(), REPORTED));
  }

  // ---- a lease that several workers share

  private static Lease joint(int attempt, int part) {
    Work work =
        new Work.TrainModel(List.of(CHAIN), "finals-1", false, 0, 0, 100, 100)
            .inTeam(new DataParallel(part, 2, 20));
    return new Lease(new LeaseId(1, attempt, 1), TIMEOUT, work, 0, 0);
  }

  @Test
  void a_worker_waits_for_its_teammates_as_long_as_it_has_the_lease() {
    core.onMeeting(begin(joint(1, 1)).task(), 20, List.of());
    WorkerAction.Average first = only(WorkerAction.Average.class);
    for (int i = 0; i < 3; i++) {
      assertThat(due("renewal")).containsExactly(new WorkerAction.Renew(joint(1, 1).id()));
      assertThat(due("answer " + first.request())).isEmpty();
    }
    WorkerAction.Average again = (WorkerAction.Average) due("answer " + first.request()).get(0);

    core.onAnswer(new WeightsProtocol.Averaged(again.request(), List.of()));

    assertThat(again.meeting())
        .isEqualTo(new WeightsProtocol.Meeting("finals-1", joint(1, 1).id(), 20, 1, 2));
    assertThat(actions()).containsExactly(new WorkerAction.Resume(List.of()));
  }

  /** A listener whose team always sends the same deltas, after 300 ms. */
  private Engine.Listener listener(Lease lease, AtomicLong millis) {
    TaskListener.Mailbox mailbox =
        new TaskListener.Mailbox() {
          @Override
          public void tell(Consumer<WorkerCore> event) {
            event.accept(core);
          }

          @Override
          public List<BlockDelta> ask(Consumer<WorkerCore> meeting) {
            meeting.accept(core);
            millis.addAndGet(300);
            WorkerAction.Average sent = only(WorkerAction.Average.class);
            core.onAnswer(new WeightsProtocol.Averaged(sent.request(), sent.deltas()));
            return only(WorkerAction.Resume.class).mean();
          }
        };
    return new TaskListener(begin(lease).task(), mailbox, () -> 1_000_000 * millis.get());
  }

  @Test
  void a_team_ends_early_only_after_a_meeting_has_told_all() {
    Engine.Listener engine = listener(joint(1, 1), new AtomicLong());
    List<BlockDelta> deltas = List.of(new BlockDelta(BlockDelta.GRADIENT, 0, new float[] {1}));
    core.onMessage(new WorkerProtocol.EndLease(joint(1, 1).id()));

    assertThat(engine.endsEarly()).isFalse();
    assertThat(engine.average(20, deltas)).isEqualTo(deltas);
    assertThat(engine.endsEarly()).isTrue();
  }

  @Test
  void steps_are_reported_once_a_second_with_their_waiting_apart() {
    AtomicLong millis = new AtomicLong(7000);
    Engine.Listener engine = listener(joint(1, 1), millis);
    engine.stepsBegin();
    for (int step = 1; step <= 3; step++) {
      millis.addAndGet(100);
      engine.average(step, List.of());
      engine.stepped(new StepMeter.Steps(step, 1, 640, step, 0.5, false));
    }

    assertThat(only(WorkerAction.ReportSteps.class).tally())
        .isEqualTo(
            new StepTally(3, 3, 1920, 2, 0.5, Duration.ofMillis(300), Duration.ofMillis(900)));
  }

  @Test
  void a_worker_whose_lease_was_revoked_meets_nobody() {
    Pull pull = (Pull) grant(joint(1, 1)).get(0);
    core.onMessage(new WorkerProtocol.LeaseRevoked(joint(1, 1).id()));
    actions();

    core.onMeeting(answerPull(pull.request()).task(), 20, List.of());

    assertThat(actions()).containsExactly(new WorkerAction.Interrupt());
  }

  @Test
  void a_rejected_meeting_frees_the_engine_and_is_no_fault_of_the_task() {
    core.onMeeting(begin(joint(1, 1)).task(), 20, List.of());

    core.onAnswer(new WeightsProtocol.Rejected(only(WorkerAction.Average.class).request(), "gone"));

    assertThat(actions())
        .containsExactly(
            new WorkerAction.Interrupt(),
            new WorkerAction.GiveBack(
                joint(1, 1).id(), "the store of weights rejects the request: gone", true));
  }

  @Test
  void a_worker_does_not_pass_off_its_part_as_that_of_a_later_attempt() {
    Compute computing = begin(joint(1, 1));

    assertThat(grant(joint(2, 0))).singleElement().isInstanceOf(WorkerAction.GiveBack.class);
    assertThat(computing.task().lease()).isEqualTo(joint(1, 1));
  }

  // ---- weights

  @Test
  void a_worker_pulls_the_blocks_that_its_cells_read() {
    assertThat(grant(training(1, CHAIN)))
        .containsExactly(trainingPull(1, versions(CHAIN_BLOCKS, -1)));
    assertThat(CHAIN_BLOCKS).doesNotContain(EdgeBlocks.edge(0, 2));
  }

  @Test
  void the_engine_gets_what_the_store_sent() {
    Compute computing = begin(training(1, CHAIN));

    assertThat(computing.pulled().changed()).isEqualTo(blocks(CHAIN_BLOCKS, 5));
    assertThat(computing.base()).isEqualTo(blocks(CHAIN_BLOCKS, 5));
  }

  @Test
  void a_worker_does_not_pull_what_it_trained_and_the_store_applied_in_full() {
    finish(begin(training(1, CHAIN)), 6, 1f);

    Map<BlockName, Long> known = versions(EdgeBlocks.touchedBy(List.of(STAR)), 6);
    known.put(EdgeBlocks.edge(0, 2), -1L);
    assertThat(grant(training(2, STAR))).containsExactly(trainingPull(3, known));
  }

  @Test
  void the_next_task_begins_from_base_plus_delta() {
    finish(begin(training(1, CHAIN)), 6, 1f);
    grant(training(2, CHAIN));
    core.onAnswer(new Pulled(3, List.of(), 10));

    assertThat(only(Compute.class).base()).isEqualTo(blocks(CHAIN_BLOCKS, 6));
  }

  @Test
  void a_worker_pulls_again_what_the_store_applied_in_part() {
    finish(begin(training(1, CHAIN)), 6, 0.5f);

    assertThat(grant(training(2, CHAIN)))
        .containsExactly(trainingPull(3, versions(CHAIN_BLOCKS, -1)));
  }

  @Test
  void a_repeated_push_is_reported_with_the_outcome_of_the_first_one() {
    Compute computing = begin(training(1, CHAIN));
    core.onTrained(computing.task(), trained(computing));
    Outcome.Trained first = new Outcome.Trained(3, 1, 0, new StreamCursor(0, 99, new float[0]));
    actions();

    core.onAnswer(new Pushed(2, true, Map.of(), first, 10));

    assertThat(actions()).contains(new Report(training(1, CHAIN).id(), first));
    assertThat(grant(training(2, CHAIN)))
        .containsExactly(trainingPull(3, versions(CHAIN_BLOCKS, -1)));
  }

  @Test
  void a_store_that_has_lost_pushes_is_not_used() {
    actions();
    grant(new Lease(new LeaseId(1, 1, 1), TIMEOUT, training(1, CHAIN).work(), 0, 7));

    core.onAnswer(new Pulled(1, blocks(CHAIN_BLOCKS, 5), 6));

    assertThat(only(GiveBack.class))
        .satisfies(back -> assertThat(back.reason()).contains("6 pushes", "has seen 7"))
        .satisfies(back -> assertThat(back.lost()).isTrue());
  }

  // ---- two tasks

  @Test
  void the_next_task_waits_until_the_store_has_merged_the_training_before_it() {
    Compute computing = begin(training(1, CHAIN));
    core.onNearlyDone(computing.task());
    actions();

    assertThat(grant(training(2, CHAIN))).isEmpty();
    assertThat(finish(computing, 6, 1f))
        .containsExactly(
            new Report(training(1, CHAIN).id(), REPORTED),
            trainingPull(3, versions(CHAIN_BLOCKS, 6)));
  }

  @Test
  void the_next_task_is_prepared_during_an_evaluation() {
    Compute first = begin(evaluation(1));

    assertThat(grant(evaluation(2)))
        .containsExactly(new Pull(2, versions(CHAIN_BLOCKS, 5), OptionalInt.empty()));
    core.onAnswer(new Pulled(2, List.of(), 9));
    Compute second = only(Compute.class);
    core.onEvaluated(first.task(), EVALUATED);
    core.onEvaluated(second.task(), EVALUATED);

    assertThat(actions())
        .containsExactly(
            new Report(evaluation(1).id(), EVALUATED),
            new Report(evaluation(2).id(), EVALUATED),
            new Request(Optional.empty()));
  }

  @Test
  void a_program_is_interrupted_when_its_lease_is_revoked() {
    Compute computing = begin(evaluation(1));

    core.onMessage(new LeaseRevoked(evaluation(1).id()));
    assertThat(actions()).containsExactly(new WorkerAction.Interrupt());
    core.onEngineFailed(
        computing.task(), new CompletionException(new CancellationException("cancelled")));

    assertThat(actions())
        .containsExactly(
            new GiveBack(evaluation(1).id(), "the computation was interrupted", true),
            new Request(Optional.empty()));
  }

  @Test
  void a_program_that_the_controller_stops_keeps_its_result_at_the_last_rung() {
    Compute computing = begin(evaluation(1));
    core.onRung(computing.task(), 0, REPORT);
    assertThat(actions()).isEmpty();
    assertThat(due("rung 0"))
        .containsExactly(new WorkerAction.ReportRung(evaluation(1).id(), 0, REPORT));

    core.onMessage(new StopEvaluation(evaluation(1).id()));
    assertThat(actions()).containsExactly(new WorkerAction.Interrupt());
    core.onRung(computing.task(), 1, org.actornas.protocol.work.Report.of(0.9, List.of()));
    actions();
    assertThat(due("rung 1")).isEmpty();
    core.onEngineFailed(
        computing.task(), new CompletionException(new CancellationException("cancelled")));

    assertThat(actions())
        .containsExactly(
            new Report(evaluation(1).id(), Outcome.Evaluated.of(List.of(REPORT.asLast()))),
            new Request(Optional.empty()));
  }

  @Test
  void the_final_result_counts_if_a_program_ends_before_it_is_stopped() {
    Compute computing = begin(evaluation(1));
    core.onRung(computing.task(), 0, REPORT);
    actions();
    due("rung 0");

    core.onMessage(new StopEvaluation(evaluation(1).id()));
    core.onEvaluated(computing.task(), EVALUATED);

    assertThat(actions()).contains(new Report(evaluation(1).id(), EVALUATED));
  }

  @Test
  void the_result_of_a_program_that_prints_everything_at_its_end_is_not_replaced_by_a_rung() {
    Compute computing = begin(evaluation(1));

    core.onRung(computing.task(), 0, REPORT);
    core.onEvaluated(computing.task(), EVALUATED);

    assertThat(actions())
        .containsExactly(new Report(evaluation(1).id(), EVALUATED), new Request(Optional.empty()));
    assertThat(due("rung 0")).isEmpty();
  }

  @Test
  void a_revoked_lease_is_not_begun_but_a_begun_task_is_finished() {
    Compute computing = begin(training(1, CHAIN));
    grant(training(2, CHAIN));

    core.onMessage(new LeaseRevoked(training(1, CHAIN).id()));
    core.onMessage(new LeaseRevoked(training(2, CHAIN).id()));

    // the running task still finishes, because TensorFlow ignores interrupts
    assertThat(actions()).containsExactly(new WorkerAction.Interrupt());
    assertThat(finish(computing, 6, 1f))
        .containsExactly(
            new Report(training(1, CHAIN).id(), REPORTED), new Request(Optional.empty()));
  }

  // ---- renewal

  @Test
  void all_leases_are_renewed_while_the_engine_makes_progress() {
    begin(training(1, CHAIN));
    grant(training(2, CHAIN));
    Renew[] both = {new Renew(training(1, CHAIN).id()), new Renew(training(2, CHAIN).id())};

    assertThat(delayOf("renewal")).isEqualTo(TIMEOUT.dividedBy(3));
    assertThat(due("renewal")).containsExactly(both);
    assertThat(due("renewal")).isEmpty();
    progress.addAndGet(70);
    assertThat(due("renewal")).containsExactly(both);
  }

  @Test
  void a_lease_is_renewed_for_as_long_as_the_compiler_works() {
    begin(training(1, CHAIN));
    Renew renewal = new Renew(training(1, CHAIN).id());

    core.onCompiling(true);
    for (int i = 0; i < 5; i++) {
      assertThat(due("renewal")).containsExactly(renewal);
    }
    core.onCompiling(false);

    assertThat(due("renewal")).containsExactly(renewal);
    assertThat(due("renewal")).isEmpty();
  }

  @Test
  void a_worker_that_compiles_requests_its_first_lease_afterwards() {
    WorkerCore cold =
        new WorkerCore(
            "worker-2",
            new WorkerSettings(TIMEOUT, TIMEOUT, TIMEOUT, true),
            _ -> List.of(),
            progress::get,
            () -> NOPLogger.NOP_LOGGER);
    assertThat(cold.actions()).containsExactly(new WorkerAction.WarmUp());

    cold.onWarmedUp();

    assertThat(cold.actions()).contains(new Request(Optional.empty()));
  }

  @Test
  void an_evaluation_pulls_only_if_it_lacks_a_block_or_the_store_may_have_changed() {
    core.onEvaluated(begin(evaluationAt(1, CHAIN, 9)).task(), EVALUATED);
    actions();

    Compute again = (Compute) grant(evaluationAt(2, CHAIN, 9)).getFirst();
    assertThat(again.pulled().storeVersion()).isEqualTo(9);
    core.onEvaluated(again.task(), EVALUATED);
    actions();

    Pull ofEdge = (Pull) grant(evaluationAt(3, STAR, 9)).getFirst();
    core.onAnswer(new Pulled(ofEdge.request(), blocks(EdgeBlocks.touchedBy(List.of(STAR)), 5), 9));
    core.onEvaluated(only(Compute.class).task(), EVALUATED);
    actions();
    assertThat(grant(evaluationAt(4, CHAIN, 10))).singleElement().isInstanceOf(Pull.class);
  }

  @Test
  void a_pull_in_the_middle_of_a_round_does_not_spare_the_next_one() {
    core.onEvaluated(begin(evaluationAt(1, CHAIN, 7)).task(), EVALUATED);
    actions();

    assertThat(grant(evaluationAt(2, CHAIN, 9))).singleElement().isInstanceOf(Pull.class);
  }

  private static Lease evaluationAt(long task, Architecture cell, long weightsVersion) {
    return new Lease(
        new LeaseId(task, 1, 1),
        TIMEOUT,
        new Work.Evaluate(List.of(cell), task),
        0,
        weightsVersion);
  }

  // ---- failures

  @Test
  void after_a_failure_of_the_engine_the_worker_waits_and_pulls_everything_again() {
    finish(begin(training(1, CHAIN)), 6, 1f);
    grant(training(2, CHAIN));
    core.onAnswer(new Pulled(3, List.of(), 10));
    Compute failing = only(Compute.class);

    core.onEngineFailed(
        failing.task(), new RuntimeException(new IllegalStateException("device lost")));

    assertThat(actions())
        .containsExactly(
            new GiveBack(
                training(2, CHAIN).id(), "java.lang.IllegalStateException: device lost", false));
    assertThat(due("request")).containsExactly(new Request(Optional.empty()));
    assertThat(grant(training(3, CHAIN)))
        .containsExactly(trainingPull(4, versions(CHAIN_BLOCKS, -1)));
  }

  @Test
  void a_failure_to_write_names_the_folder() {
    core.onEngineFailed(
        begin(evaluation(1)).task(),
        new UncheckedIOException("evaluations/7 can't be written", new IOException("no space")));

    assertThat(only(GiveBack.class).reason()).contains("evaluations/7");
  }

  @Test
  void each_failure_in_a_row_doubles_the_wait_up_to_its_limit() {
    List<Duration> waits = new ArrayList<>();
    for (int failure = 0; failure < 3; failure++) {
      core.onEngineFailed(begin(training(1, CHAIN)).task(), new IllegalStateException());
      actions();
      waits.add(delayOf("request"));
      due("request");
    }

    assertThat(waits)
        .containsExactly(Duration.ofMillis(500), Duration.ofMillis(800), Duration.ofMillis(800));
  }

  @Test
  void a_worker_that_fails_gives_its_other_lease_back_and_takes_none_while_it_waits() {
    Compute first = begin(evaluation(1));
    grant(evaluation(2));
    core.onAnswer(new Pulled(2, List.of(), 9));
    Compute second = only(Compute.class);

    core.onEngineFailed(first.task(), new IllegalStateException());

    assertThat(actions())
        .endsWith(new GiveBack(evaluation(2).id(), "its worker has failed at another task", true));
    assertThat(grant(evaluation(3)))
        .containsExactly(new GiveBack(evaluation(3).id(), "its worker has failed and waits", true));
    // the engine finishes the task that was given back
    core.onEvaluated(second.task(), EVALUATED);
    assertThat(actions()).isEmpty();
  }

  @Test
  void a_task_is_given_back_if_the_store_rejects_a_request() {
    actions();
    grant(training(1, CHAIN));

    core.onAnswer(new Rejected(1, "there is no block x"));

    assertThat(actions())
        .containsExactly(
            new GiveBack(
                training(1, CHAIN).id(),
                "the store of weights rejects the request: there is no block x",
                false));
  }

  @Test
  void a_task_is_given_back_if_the_store_does_not_answer_and_a_late_answer_is_ignored() {
    Compute computing = begin(training(1, CHAIN));
    core.onTrained(computing.task(), trained(computing));
    actions();

    assertThat(due("answer 1")).isEmpty(); // request 1 was already answered
    for (int part = 1; part < 4; part++) {
      // the worker keeps waiting, because its own process may have been suspended
      assertThat(due("answer 2")).isEmpty();
    }
    assertThat(due("answer 2"))
        .containsExactly(
            new GiveBack(
                training(1, CHAIN).id(),
                "the store of weights does not answer within " + TIMEOUT,
                true));
    core.onAnswer(pushed(2, 6, 1f));
    assertThat(actions()).isEmpty();
  }

  // ---- the end

  @Test
  void a_worker_ends_with_the_search() {
    actions();

    core.onMessage(new SearchEnded());

    assertThat(actions()).containsExactly(new End(Optional.empty()));
  }

  @Test
  void a_rejected_worker_ends_with_the_reason() {
    actions();

    core.onMessage(new WorkerRejected("another corpus"));

    assertThat(actions()).containsExactly(new End(Optional.of("another corpus")));
  }

  @Test
  void an_idle_worker_that_is_drained_withdraws_its_request_and_ends() {
    actions();

    core.drain();
    assertThat(actions()).containsExactly(new Withdraw(Optional.empty()));
    core.onMessage(new Dismissed());
    assertThat(actions()).containsExactly(new End(Optional.empty()));
  }

  @Test
  void a_drained_worker_ends_if_nobody_answers() {
    actions();

    core.drain();

    assertThat(actions()).containsExactly(new Withdraw(Optional.empty()));
    assertThat(due("request")).containsExactly(new Withdraw(Optional.empty()));
    assertThat(due("request")).containsExactly(new Withdraw(Optional.empty()));
    assertThat(due("request")).containsExactly(new End(Optional.empty()));
  }

  @Test
  void a_drained_worker_does_the_lease_that_was_on_its_way() {
    actions();
    core.drain();
    actions();
    grant(training(1, CHAIN));

    assertThat(finish(answerPull(1), 6, 1f))
        .containsExactly(new Report(training(1, CHAIN).id(), REPORTED), new End(Optional.empty()));
  }

  @Test
  void a_drained_worker_does_both_tasks_and_requests_no_other() {
    Compute computing = begin(training(1, CHAIN));
    grant(training(2, CHAIN));

    core.drain();

    assertThat(actions()).isEmpty();
    assertThat(finish(computing, 6, 1f)).doesNotHaveAnyElementsOfTypes(Request.class, End.class);
    assertThat(finish(answerPull(3), 7, 1f)).endsWith(new End(Optional.empty()));
  }

  // ---- helpers

  /** Returns the core's actions since the last call, and collects its reminders separately. */
  private List<WorkerAction> actions() {
    List<WorkerAction> others = new ArrayList<>();
    for (WorkerAction action : core.actions()) {
      if (action instanceof Remind remind) {
        reminders.put(remind.name(), remind);
      } else {
        others.add(action);
      }
    }
    return others;
  }

  private <T extends WorkerAction> T only(Class<T> type) {
    List<WorkerAction> actions = actions();
    assertThat(actions).singleElement().isInstanceOf(type);
    return type.cast(actions.get(0));
  }

  private Duration delayOf(String reminder) {
    return Objects.requireNonNull(reminders.get(reminder)).delay();
  }

  private List<WorkerAction> due(String reminder) {
    Objects.requireNonNull(reminders.get(reminder)).action().run();
    return actions();
  }

  private List<WorkerAction> grant(Lease lease) {
    core.onMessage(new LeaseGranted(lease));
    List<WorkerAction> actions = actions();
    // ignores the worker's initial request, if it is still pending
    actions.remove(new Request(Optional.empty()));
    return actions;
  }

  /** Grants a lease and answers the pull with blocks of version 5. */
  private Compute begin(Lease lease) {
    List<WorkerAction> actions = grant(lease);
    return answerPull(((Pull) actions.get(0)).request());
  }

  private Compute answerPull(long request) {
    core.onAnswer(new Pulled(request, blocks(CHAIN_BLOCKS, 5), 9));
    return only(Compute.class);
  }

  /** Trains a task. The store applies a share of each delta. */
  private List<WorkerAction> finish(Compute computing, long version, float share) {
    core.onTrained(computing.task(), trained(computing));
    core.onAnswer(pushed(only(Push.class).request(), version, share));
    return actions();
  }

  /** Adds 1 to each value. */
  private static Engine.Training trained(Compute computing) {
    List<BlockValue> advanced =
        computing.base().stream()
            .map(
                block ->
                    new BlockValue(
                        block.name(), block.version(), values(block.name(), block.version() + 1)))
            .toList();
    List<BlockDelta> deltas =
        advanced.stream()
            .map(block -> new BlockDelta(block.name(), block.version(), block.values()))
            .toList();
    return new Engine.Training(TRAINED, deltas, advanced, false);
  }

  private static Pushed pushed(long request, long version, float share) {
    return new Pushed(
        request, false, share == 1 ? versions(CHAIN_BLOCKS, version) : Map.of(), TRAINED, 10);
  }

  private static Lease training(long task, Architecture cell) {
    return lease(
        task, new Work.TrainShared(List.of(cell), new StreamCursor(0, 0, new float[0]), 20f, task));
  }

  private static Lease evaluation(long task) {
    return lease(task, new Work.Evaluate(List.of(CHAIN), task));
  }

  private static Lease lease(long task, Work work) {
    return new Lease(new LeaseId(task, 1, 1), TIMEOUT, work, 0, 0);
  }

  private static Map<BlockName, Long> versions(List<BlockName> names, long version) {
    Map<BlockName, Long> versions = new HashMap<>();
    names.forEach(name -> versions.put(name, version));
    return versions;
  }

  /** Returns blocks whose elements all equal {@code version}. */
  private static List<BlockValue> blocks(List<BlockName> names, long version) {
    return names.stream()
        .map(name -> new BlockValue(name, version, values(name, version)))
        .toList();
  }

  private static float[] values(BlockName name, long value) {
    float[] values = new float[Objects.requireNonNull(EdgeBlocks.blocks().get(name)).size()];
    Arrays.fill(values, (float) value);
    return values;
  }

  private static Pull trainingPull(long request, Map<BlockName, Long> known) {
    return new Pull(request, known, OptionalInt.of(0));
  }
}
