package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.time.Duration;
import org.actornas.cluster.WorkerHostCore.Action;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.NodeProtocol.Assigned;
import org.actornas.protocol.weights.WeightsAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

/** Tests the orders of events that are hard to produce with actors. */
class WorkerHostCoreTest {
  private static final Assigned FIRST = search("first");
  private static final Assigned SECOND = search("second");

  private final WorkerHostCore core =
      new WorkerHostCore("node", Duration.ofSeconds(10), () -> NOPLogger.NOP_LOGGER);

  private static Assigned search(String run) {
    return new Assigned(
        "session of " + run,
        run,
        "nas {}",
        TestInbox.<ControllerProtocol>create().getRef(),
        new WeightsAddress("core", 1, "key"),
        "run-1");
  }

  @BeforeEach
  void assign() {
    assertThat(core.onMessage(FIRST)).containsExactly(Action.CANCEL_RETRY, Action.PREPARE_CREW);
  }

  @Test
  void a_repeated_assignment_changes_nothing() {
    assertThat(core.onMessage(FIRST)).isEmpty();
  }

  @Test
  void late_messages_about_an_earlier_search_are_ignored() {
    core.onMessage(SECOND);

    assertThat(core.acceptCrew(FIRST)).isFalse();
    assertThat(core.onNotPrepared(FIRST, "no text")).isEmpty();
    assertThat(core.onRejected(FIRST, "another text")).isEmpty();
    assertThat(core.failure()).isEmpty();
  }

  @Test
  void only_one_of_two_crews_for_the_same_search_starts() {
    core.onMessage(SECOND);
    assertThat(core.onMessage(FIRST)).containsExactly(Action.CANCEL_RETRY, Action.PREPARE_CREW);

    assertThat(core.acceptCrew(FIRST)).isTrue();
    assertThat(core.acceptCrew(FIRST)).isFalse();
  }

  @Test
  void a_node_that_is_drained_while_it_prepares_leaves_once_and_starts_no_crew() {
    assertThat(core.onMessage(new NodeProtocol.Drain())).containsExactly(Action.LEAVE_CLUSTER);

    assertThat(core.onMessage(new NodeProtocol.Drain())).isEmpty();
    assertThat(core.acceptCrew(FIRST)).isFalse();
    assertThat(core.onRetry()).isEmpty();
  }

  @Test
  void a_shutdown_does_not_wait_for_the_leases_of_a_draining_crew() {
    core.acceptCrew(FIRST);
    assertThat(core.onMessage(new NodeProtocol.Drain())).containsExactly(Action.DRAIN_CREW);

    assertThat(core.onEnd()).containsExactly(Action.STOP_CREW);
    assertThat(core.onCrewEnded(false)).containsExactly(Action.CONFIRM_END);
  }

  @Test
  void a_late_retry_does_not_stop_a_healthy_crew() {
    assertThat(core.onNotPrepared(FIRST, "no text")).containsExactly(Action.RETRY_LATER);
    core.acceptCrew(FIRST);

    assertThat(core.onRetry()).isEmpty();
  }

  @Test
  void a_node_without_a_controller_waits_for_its_next_assignment() {
    core.acceptCrew(FIRST);

    assertThat(core.onControllerEnded()).containsExactly(Action.STOP_CREW);
    assertThat(core.onCrewEnded(false)).isEmpty();

    assertThat(core.onMessage(SECOND)).containsExactly(Action.CANCEL_RETRY, Action.PREPARE_CREW);
    core.acceptCrew(SECOND);
    assertThat(core.onCrewEnded(true)).containsExactly(Action.RETRY_LATER);
  }

  @Test
  void a_node_without_a_controller_prepares_a_new_assignment_at_once() {
    core.acceptCrew(FIRST);
    core.onControllerEnded();
    core.onMessage(SECOND);

    assertThat(core.onCrewEnded(false)).containsExactly(Action.PREPARE_CREW);
  }

  @Test
  void the_reason_of_a_rejection_stays_until_a_crew_has_lasted() {
    core.acceptCrew(FIRST);
    for (int attempt = 0; attempt < 2; attempt++) {
      core.onRejected(FIRST, "other shapes");
      assertThat(core.retryFactor()).isEqualTo(attempt + 1);
      assertThat(core.onRetry()).containsExactly(Action.STOP_CREW);
      core.onCrewEnded(false);
      assertThat(core.acceptCrew(FIRST)).isTrue();
      assertThat(core.failure()).contains("other shapes");
    }

    assertThat(core.onRetry()).isEmpty();
    assertThat(core.failure()).isEmpty();
  }

  @Test
  void a_node_without_a_search_leaves_once_after_the_idle_time() {
    core.onMessage(new NodeProtocol.Unassigned());
    staysFor(10, false, false);

    assertThat(core.onTick(false, false)).containsExactly(Action.LEAVE_CLUSTER);
    staysFor(20, false, false);
  }

  @Test
  void a_new_crew_and_each_task_start_the_idle_time_again() {
    staysFor(10, false, false);
    staysFor(60, false, true);
    core.acceptCrew(FIRST);
    staysFor(10, false, false);
    staysFor(60, true, false);
    staysFor(10, false, false);

    assertThat(core.onTick(false, false)).containsExactly(Action.DRAIN_CREW);
    assertThat(core.onCrewEnded(false)).containsExactly(Action.LEAVE_CLUSTER);
  }

  @Test
  void retries_do_not_keep_a_rejected_node() {
    core.acceptCrew(FIRST);
    core.onRejected(FIRST, "other shapes");
    staysFor(10, false, false);
    core.onCrewEnded(false);
    staysFor(4, false, true);
    core.acceptCrew(FIRST);
    staysFor(4, true, false);

    assertThat(core.onTick(false, false)).containsExactly(Action.DRAIN_CREW);
  }

  private void staysFor(int seconds, boolean computes, boolean prepares) {
    for (int passed = 0; passed < seconds; passed += 2) {
      assertThat(core.onTick(computes, prepares)).isEmpty();
    }
  }
}
