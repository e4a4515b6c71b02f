package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.Enlist;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.NodeDescription;
import org.actornas.protocol.cluster.NodeLoad;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.weights.WeightsAddress;
import org.junit.jupiter.api.Test;

class WorkerNodesTest {
  private static final NodeProtocol.Assigned SEARCH =
      new NodeProtocol.Assigned(
          "session-1",
          "run",
          "nas {}",
          TestInbox.<ControllerProtocol>create().getRef(),
          new WeightsAddress("core", 1, "key"),
          "run-1");

  private static final NodeProtocol.Assigned OTHER =
      new NodeProtocol.Assigned(
          "session-2", "other", "nas {}", SEARCH.controller(), SEARCH.weights(), "run-1");

  private static final NodeLoad LOAD = new NodeLoad(List.of(0.5, 1.0), 1e6);

  private final List<ClusterView.Member> members =
      new ArrayList<>(List.of(member("core"), member("a"), member("b")));
  private final TestInbox<NodeProtocol> a = TestInbox.create();
  private final TestInbox<NodeProtocol> b = TestInbox.create();
  private long now;
  private final WorkerNodes nodes =
      new WorkerNodes(() -> new ClusterView("core:1", members), () -> now);

  private static ClusterView.Member member(String name) {
    return new ClusterView.Member(name, name + ":1", List.of("worker"), "up", true);
  }

  private void enlist(String name, TestInbox<NodeProtocol> node, String session, long tokens) {
    nodes.enlist(
        new Enlist(
            new NodeDescription(name, name + ":1", List.of("cpu", "gpu:0"), false, 8L << 30),
            session,
            tokens,
            "",
            Optional.of(LOAD),
            node.getRef(),
            ""));
  }

  @Test
  void a_node_with_kept_trials_waits_for_their_search_although_another_one_opens_first() {
    NodeProtocol.Assigned own =
        new NodeProtocol.Assigned(
            "session-3", "own", "nas {}", SEARCH.controller(), SEARCH.weights(), "own-1");
    nodes.assign(List.of(SEARCH), Map.of(), 2);
    nodes.enlist(
        new Enlist(
            new NodeDescription("a", "a:1", List.of("cpu"), true, 0),
            "",
            0,
            "",
            Optional.empty(),
            a.getRef(),
            "own-1"));
    assertThat(a.getAllReceived()).containsExactly(new NodeProtocol.Unassigned());

    nodes.assign(List.of(SEARCH, own), Map.of(), 2);

    assertThat(a.getAllReceived()).containsExactly(own);
  }

  @Test
  void a_node_learns_the_search_that_it_does_not_work_on_yet() {
    enlist("a", a, "", 0);
    assertThat(a.receiveMessage()).isEqualTo(new NodeProtocol.Unassigned());
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    assertThat(a.receiveMessage()).isEqualTo(SEARCH);

    enlist("a", a, "session-1", 0);
    enlist("b", b, "session-0", 0);

    assertThat(a.hasMessages()).isFalse();
    // node b is unassigned first, because its old search is over
    assertThat(b.receiveMessage()).isEqualTo(new NodeProtocol.Unassigned());
    assertThat(b.receiveMessage()).isEqualTo(SEARCH);
    nodes.assign(List.of(), Map.of(), 1);
    assertThat(a.receiveMessage()).isEqualTo(new NodeProtocol.Unassigned());
  }

  @Test
  void the_second_of_two_nodes_with_one_name_works_only_when_the_first_is_silent() {
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    enlist("a", a, "", 0);
    NodeDescription namesake = new NodeDescription("a", "b:1", List.of("cpu"), false, 0);
    Enlist second = new Enlist(namesake, "", 0, "", Optional.empty(), b.getRef(), "");
    nodes.enlist(second);

    assertThat(a.getAllReceived()).containsExactly(new NodeProtocol.Unassigned(), SEARCH);
    assertThat(b.receiveMessage()).isEqualTo(new NodeProtocol.Unassigned());
    assertThat(nodes.statuses().get(2).failure()).contains("a:1 has the same name", "cluster.name");
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    assertThat(b.hasMessages()).isFalse();
    now = TimeUnit.SECONDS.toNanos(7);
    nodes.enlist(second);

    assertThat(b.getAllReceived()).contains(SEARCH);
    assertThat(nodes.statuses().get(2).failure()).isEmpty();
  }

  @Test
  void the_failure_of_a_node_is_forgotten_when_its_session_ends() {
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    NodeDescription node = new NodeDescription("a", "a:1", List.of("cpu"), false, 0);
    enlist("a", a, "session-1", 0);
    Enlist failing = new Enlist(node, "session-1", 0, "no text", Optional.empty(), a.getRef(), "");
    nodes.enlist(failing);
    nodes.assign(List.of(OTHER), Map.of(), 1);
    nodes.enlist(failing); // a delayed message

    assertThat(nodes.trouble("session-1").orElseThrow()).contains("work on other searches");
  }

  @Test
  void two_searches_share_the_nodes() {
    enlist("a", a, "", 0);
    enlist("b", b, "", 0);
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    a.getAllReceived();
    b.getAllReceived();

    nodes.assign(List.of(SEARCH, OTHER), Map.of(), 2);

    assertThat(a.getAllReceived()).containsExactly(OTHER); // node a finishes its leases first
    assertThat(b.hasMessages()).isFalse();
    assertThat(nodes.statuses().get(1).run()).isEqualTo("other");
    nodes.assign(List.of(SEARCH, OTHER), Map.of(), 1); // OTHER is paused
    assertThat(a.getAllReceived()).containsExactly(SEARCH);
    nodes.assign(List.of(SEARCH, OTHER), Map.of(), 2);
    a.getAllReceived();
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    assertThat(a.getAllReceived()).containsExactly(new NodeProtocol.Unassigned(), SEARCH);
  }

  @Test
  void a_node_that_is_silent_has_no_speed_and_no_load() {
    enlist("a", a, "", 100);
    now = TimeUnit.SECONDS.toNanos(2);
    enlist("a", a, "", 500);
    assertThat(nodes.statuses().get(1).load()).hasValue(LOAD);

    now = TimeUnit.SECONDS.toNanos(9);

    assertThat(nodes.statuses().get(1).tokensPerSecond()).isZero();
    assertThat(nodes.statuses().get(1).load()).isEmpty();
  }

  @Test
  void the_status_of_a_node_has_its_devices_and_its_speed() {
    enlist("a", a, "", 100);
    now = TimeUnit.SECONDS.toNanos(2);
    enlist("a", a, "", 500);

    List<NodeStatus> statuses = nodes.statuses();

    assertThat(statuses).extracting(NodeStatus::name).containsExactly("core", "a", "b");
    assertThat(statuses.get(1).tokensPerSecond()).isEqualTo(200);
    assertThat(statuses.get(1).devices()).containsExactly("cpu", "gpu:0");
    assertThat(statuses.get(0).devices()).isEmpty();
  }

  @Test
  void a_node_is_drained_by_its_name_or_address() {
    enlist("a", a, "", 0);
    enlist("b", b, "", 0);
    a.getAllReceived();
    b.getAllReceived();

    assertThat(nodes.drain("a").done()).isTrue();
    assertThat(nodes.drain("b:1").done()).isTrue();

    assertThat(a.receiveMessage()).isEqualTo(new NodeProtocol.Drain());
    assertThat(b.receiveMessage()).isEqualTo(new NodeProtocol.Drain());
    assertThat(nodes.statuses().get(1).draining()).isTrue();
    assertThat(nodes.drain("c").message()).contains("no node c", "a, b");
  }

  @Test
  void a_node_that_has_left_the_cluster_offers_nothing() {
    enlist("a", a, "", 0);
    enlist("b", b, "", 0);
    nodes.assign(List.of(SEARCH), Map.of(), 1);

    members.remove(1);

    assertThat(nodes.devices("session-1")).containsExactly("cpu", "gpu:0");
    assertThat(nodes.drain("a").done()).isFalse();
  }

  @Test
  void a_search_whose_only_node_fails_has_its_reason_until_another_node_joins() {
    nodes.assign(List.of(SEARCH), Map.of(), 1);
    enlist("a", a, "session-1", 0);
    NodeDescription node = new NodeDescription("a", "a:1", List.of("cpu"), false, 0);
    nodes.enlist(new Enlist(node, "session-1", 0, "no text", Optional.empty(), a.getRef(), ""));

    assertThat(nodes.trouble("session-1").orElseThrow()).endsWith("a: no text");
    enlist("b", b, "", 0);
    assertThat(nodes.trouble("session-1")).isEmpty();
  }

  @Test
  void programs_are_allowed_while_one_node_allows_them() {
    enlist("a", a, "", 0);
    NodeDescription node = new NodeDescription("b", "b:1", List.of("cpu"), true, 0);
    nodes.enlist(new Enlist(node, "", 0, "", Optional.empty(), b.getRef(), ""));

    assertThat(nodes.allowPrograms()).isTrue();
    members.remove(2);
    assertThat(nodes.allowPrograms()).isFalse();
  }

  @Test
  void a_search_gives_its_idlest_node_away_after_a_minute_with_few_tasks() {
    shareThreeNodes();

    for (int second = 2; second <= 60; second += 2) {
      report(second, 2);
      assertThat(runs()).containsExactly("run", "run", "other");
    }
    report(62, 2);
    assertThat(runs()).containsExactly("run", "other", "other");
  }

  @Test
  void phases_that_alternate_quickly_move_no_node() {
    shareThreeNodes();

    for (int second = 2; second < 300; second += 2) {
      report(second, second % 50 == 0 ? 3 : 1);
      assertThat(runs()).containsExactly("run", "run", "other");
    }
  }

  @Test
  void a_worker_that_is_set_aside_covers_no_useful_worker() {
    shareThreeNodes();

    report(62, 2, new WorkerStatus("a-1", "cpu", Optional.empty(), 0, WorkerStatus.SET_ASIDE));

    assertThat(runs()).containsExactly("run", "run", "other");
  }

  /** Gives the busy node a and the idle node b to one search, and c to a search that wants more. */
  private void shareThreeNodes() {
    members.add(member("c"));
    nodes.assign(List.of(SEARCH, OTHER), Map.of(), 2);
    nodes.onStatus("session-1", status(4));
    nodes.onStatus("session-2", status(9));
    enlist("a", a, "session-1", 0);
    enlist("c", TestInbox.create(), "session-2", 0);
    NodeDescription idle = new NodeDescription("b", "b:1", List.of("cpu", "cpu"), false, 0);
    nodes.enlist(new Enlist(idle, "session-1", 0, "", Optional.empty(), b.getRef(), ""));
  }

  private void report(int second, int useful, WorkerStatus... workers) {
    now = TimeUnit.SECONDS.toNanos(second);
    nodes.onStatus("session-1", status(useful, workers));
    enlist("a", a, "session-1", 0);
  }

  private static ControllerProtocol.Status status(int useful, WorkerStatus... workers) {
    Standing standing = new Standing(1, 1, "shared", 0, 1, 0, 0, Objectives.REWARD, List.of());
    return new ControllerProtocol.Status(
        standing, List.of(workers), "", 0, 0, false, Optional.empty(), useful);
  }

  private List<String> runs() {
    return nodes.statuses().stream().skip(1).map(NodeStatus::run).toList();
  }

  @Test
  void the_status_has_the_gpu_memory_of_a_node() {
    enlist("a", a, "", 0);

    assertThat(nodes.statuses())
        .filteredOn(node -> node.name().equals("a"))
        .extracting(NodeStatus::gpuBytesPerWorker)
        .containsExactly(8L << 30);
  }
}
