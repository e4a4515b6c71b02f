package org.actornas.controller.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.task.Task;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.Claim;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class LeaseDeskTest {
  private static final long NOW = 5;

  /** The desk's decisions, recorded as text. A worker's name serves as its address. */
  private final List<String> decisions = new ArrayList<>();

  private final LeaseDesk<String> desk =
      new LeaseDesk<>(
          new LeaseDesk.Rules(
              "corpus-1", Duration.ofNanos(100), SmallParallelism.of(2, 2, false, 1000), 3, 5),
          2,
          new Scribe(),
          new AllButC(),
          () -> NOPLogger.NOP_LOGGER,
          0);

  @Test
  void a_worker_gets_its_next_lease_before_it_is_done() {
    add(0, 1);
    ask("a");

    askAhead("a", 0, 1);

    assertThat(decisions).containsExactly("a does 0/1", "a does 1/1");
  }

  @Test
  void a_paused_search_leases_only_the_trial_that_a_worker_has_kept_running() {
    add(0, 1, 2);
    desk.reserve(List.of(new Claim(1, "b")), NOW);
    desk.pause();

    ask("a");
    ask("b");

    assertThat(decisions).containsExactly("b does 1/1");
  }

  @Test
  void idle_workers_get_tasks_first() {
    add(0, 1);
    ask("a");
    ask("b");
    askAhead("a", 0, 1);
    askAhead("b", 1, 1);
    ask("c");
    decisions.clear();

    add(2, 3, 4);
    desk.grant(NOW);

    assertThat(decisions).containsExactly("c does 2/1", "a does 3/1", "b does 4/1");
  }

  @Test
  void a_worker_that_may_not_train_does_not_block_others() {
    train(0, 1, 2, 3);
    ask("a");
    ask("b");
    ask("c");
    assertThat(decisions).containsExactly("a does 0/1", "b does 1/1");
    decisions.clear();

    askAhead("a", 0, 1);

    assertThat(decisions).containsExactly("a does 2/1");
  }

  @Test
  void the_status_says_why_a_worker_is_idle() {
    train(0, 1, 2);
    for (String worker : List.of("a", "b", "c")) {
      ask(worker);
    }
    assertThat(desk.statuses())
        .extracting(WorkerStatus::idle)
        .containsExactly("", "", "workers.train-at-once is 2");

    desk.pause();
    assertThat(desk.statuses()).extracting(WorkerStatus::idle).containsExactly("", "", "paused");
    desk.goOn(NOW);
    desk.fail(new LeaseId(0, 1, 2), "a", "broken", false, NOW);

    assertThat(desk.statuses())
        .extracting(WorkerStatus::idle)
        .containsExactly("it has not asked for work", "", "workers.train-at-once is 2");
  }

  @Test
  void a_worker_without_a_task_waits_for_one() {
    ask("a");

    assertThat(desk.statuses()).extracting(WorkerStatus::idle).containsExactly("no task is due");
  }

  @Test
  void a_request_ends_all_leases_that_the_worker_does_not_know() {
    add(0, 1, 2);
    ask("a");
    askAhead("a", 0, 1); // the reply with lease 1/1 is lost
    decisions.clear();

    askAhead("a", 0, 1);

    assertThat(decisions).containsExactly("a does 1/2");
  }

  @Test
  void a_worker_may_request_work_with_an_older_attempt_of_its_lease() {
    add(0);
    ask("a");
    ask("a");
    decisions.clear();

    askAhead("a", 0, 1);

    assertThat(decisions).isEmpty();
    assertThat(held("a")).contains(new LeaseId(0, 2, 2));
  }

  @Test
  void a_worker_that_has_failed_gets_no_task_until_its_next_request() {
    add(0, 1);
    ask("a");
    ask("b");
    askAhead("a", 0, 1);
    decisions.clear();

    desk.fail(new LeaseId(0, 1, 2), "a", "broken", false, NOW);
    assertThat(decisions).isEmpty();
    ask("a");

    assertThat(decisions).containsExactly("a does 0/2");
  }

  @Test
  void giving_a_lease_back_does_not_cancel_a_later_request() {
    add(0);
    ask("a");
    ask("a"); // the worker loses lease 0/1
    decisions.clear();

    desk.fail(new LeaseId(0, 1, 2), "a", "late", true, NOW);
    add(1);
    askAhead("a", 0, 2);

    assertThat(decisions).containsExactly("a does 1/1");
  }

  @Test
  void a_request_can_be_withdrawn_unless_a_lease_is_on_its_way() {
    add(0);
    ask("a");
    askAhead("a", 0, 1);
    desk.withdraw("a", Optional.of(new LeaseId(0, 1, 2)), "a");
    add(1);
    desk.grant(NOW);
    assertThat(decisions).containsExactly("a does 0/1", "a is dismissed");

    askAhead("a", 0, 1);
    desk.withdraw("a", Optional.of(new LeaseId(0, 1, 2)), "a");

    assertThat(decisions).containsExactly("a does 0/1", "a is dismissed", "a does 1/1");
  }

  @Test
  void the_status_has_the_older_lease_of_a_worker() {
    add(0, 1);
    ask("b");
    ask("a");
    desk.leave("b", "b", NOW);
    askAhead("a", 1, 1);

    assertThat(decisions).endsWith("a does 0/2");
    assertThat(held("a")).contains(new LeaseId(1, 1, 2));
  }

  private void train(long... tasks) {
    for (long task : tasks) {
      desk.add(new Task.Training(task, List.of(Architecture.of(0)), 0, 1, 1f, task));
    }
  }

  private void add(long... tasks) {
    for (long task : tasks) {
      desk.add(new Task.Evaluation(task, List.of(Architecture.of(0)), 0, task));
    }
  }

  private void ask(String worker) {
    desk.request(new WorkerDescription(worker, "cpu", "corpus-1"), Optional.empty(), worker, NOW);
  }

  private void askAhead(String worker, long task, int attempt) {
    desk.request(
        new WorkerDescription(worker, "cpu", "corpus-1"),
        Optional.of(new LeaseId(task, attempt, 2)),
        worker,
        NOW);
  }

  private Optional<LeaseId> held(String worker) {
    return desk.statuses().stream()
        .filter(status -> status.id().equals(worker))
        .flatMap(status -> status.lease().stream())
        .map(WorkerStatus.HeldLease::id)
        .findFirst();
  }

  private static final class AllButC implements Placement {
    @Override
    public boolean mayTrain(String worker, Task task, long now) {
      return !worker.equals("c");
    }

    @Override
    public List<Work> lease(Task task, List<String> workers, long now) {
      return List.of(new Work.Evaluate(task.architectures(), 0));
    }
  }

  private final class Scribe implements LeaseDesk.Search<String> {

    @Override
    public long weightsVersion() {
      return 0;
    }

    @Override
    public void tell(String worker, WorkerProtocol message) {
      if (message instanceof WorkerProtocol.LeaseGranted granted) {
        decisions.add(worker + " does " + granted.lease().id());
      } else if (message instanceof WorkerProtocol.Dismissed) {
        decisions.add(worker + " is dismissed");
      } else {
        decisions.add(worker + " gets " + message);
      }
    }

    @Override
    public void giveUp(String reason) {
      decisions.add("given up");
    }

    @Override
    public void exhausted(Leases.Lost lost, String reason) {
      decisions.add("given up");
    }
  }

  @Test
  void a_task_that_an_engine_fails_goes_to_another_node() {
    add(0, 1);
    ask("a-1");
    ask("b-1");
    decisions.clear();
    desk.fail(new LeaseId(0, 1, 2), "a-1", "no data", false, NOW);
    ask("a-1");
    ask("a-2");
    askAhead("b-1", 1, 1);
    assertThat(decisions).containsExactly("b-1 does 0/2");
  }
}
