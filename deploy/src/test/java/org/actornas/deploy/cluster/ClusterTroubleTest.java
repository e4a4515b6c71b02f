package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.search.TestMachine;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A search survives rare failures of a cluster. */
@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ClusterTroubleTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(8);
  private static final ClusterSearch LONG_SEARCH = new ClusterSearch(16);

  /**
   * Settings that tolerate longer pauses than any test causes. A suspended node loses its lease but
   * stays in the cluster.
   */
  private static final String PATIENT =
      "akka.cluster.failure-detector.acceptable-heartbeat-pause = 10 minutes";

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void the_late_result_of_a_held_worker_changes_nothing() throws Exception {
    NodeProcess core = cluster.cores(1).core(1, PATIENT).start().awaitStarted();
    cluster.worker(1, PATIENT).start();
    NodeProcess held = cluster.worker(2, PATIENT).start();
    cluster.awaitWorkerNodes(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    Instant hold = Instant.now();
    long task = cluster.holdInLease(held).path("task").asLong();
    Instant reissued = cluster.awaitEvent(core, "lease-reissued", task);
    TestCluster.report("the task of a held worker", hold, reissued);
    cluster.awaitResultSince(reissued);
    held.goOn();

    cluster.awaitFinished();
    SEARCH.requireWhole(cluster.run());
  }

  @Test
  void a_worker_that_was_stopped_until_it_was_removed_comes_back() throws Exception {
    NodeProcess core = cluster.start(1);
    NodeProcess held = cluster.worker(2).start();
    cluster.awaitWorkerNodes(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    long task = cluster.holdInLease(held).path("task").asLong();
    cluster.awaitEvent(core, "lease-reissued", task);
    ClusterClient client = TestCluster.client(core);
    client.command("pause", "");
    cluster.awaitWorkerNodes(1);
    Instant revived = Instant.now();
    held.goOn();
    cluster.awaitWorkerNodes(2);
    TestCluster.report("a revived worker, which is back,", revived, Instant.now());
    client.command("resume", "");

    cluster.awaitFinished();
    assertThat(held.events("node-rejoins")).isNotEmpty();
    SEARCH.requireWhole(cluster.run());
  }

  /** Suspends all nodes at once, as happens when a laptop sleeps or containers are paused. */
  @Test
  void a_cluster_that_was_suspended_for_longer_than_its_limits_goes_on() throws Exception {
    NodeProcess core = cluster.start(0);
    List<NodeProcess> workers = cluster.startWorkers(1, 2);
    cluster.awaitWorkerNodes(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    for (NodeProcess worker : workers) {
      worker.hold();
    }
    core.hold();
    pass(4 * ClusterSearch.LEASE_SECONDS);
    core.goOn();
    for (NodeProcess worker : workers) {
      worker.goOn();
    }

    cluster.awaitFinished();
    // A worker repeats its open request when it wakes up. This revokes a lease that is on its way.
    assertThat(core.events("lease-lost"))
        .allSatisfy(
            event ->
                assertThat(event.path("reason").asText())
                    .isEqualTo("its worker asked for work again"));
    assertThat(workers)
        .allSatisfy(worker -> assertThat(worker.events("node-rejoins")).isEmpty())
        .allSatisfy(worker -> assertThat(worker.events("worker-failed")).isEmpty());
    SEARCH.requireWhole(cluster.run());
  }

  @Test
  void a_core_that_was_suspended_for_a_minute_gets_its_workers_back() throws Exception {
    NodeProcess core = cluster.start(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    core.hold();
    pass(60);
    Instant continued = Instant.now();
    core.goOn();
    TestCluster.report(
        "a core node suspended for a minute", continued, cluster.awaitResultSince(continued));

    cluster.awaitFinished();
    assertThat(core.events("search-resumed")).isEmpty();
    SEARCH.requireWhole(cluster.run());
  }

  /** Sleeps, because the delay itself is the fault under test. */
  private static void pass(int seconds) {
    Awaitility.await()
        .pollDelay(seconds, TimeUnit.SECONDS)
        .atMost(seconds + 60, TimeUnit.SECONDS)
        .until(() -> true);
  }

  @Test
  void every_node_is_restarted_in_turn() throws Exception {
    NodeProcess core = cluster.start(0);
    List<NodeProcess> workers = cluster.startWorkers(1, 2);
    cluster.awaitWorkerNodes(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    restart(core);
    for (NodeProcess worker : workers) {
      restart(worker);
    }

    cluster.awaitFinished();
    assertThat(core.events("search-resumed")).hasSize(1);
    SEARCH.requireWhole(cluster.run());
  }

  private void restart(NodeProcess node) throws Exception {
    Instant told = Instant.now();
    node.terminate();
    assertThat(node.awaitExit()).isEqualTo(143);
    TestCluster.report(node.name() + ", which has ended after SIGTERM,", told, Instant.now());
    node.start();
    TestCluster.report(
        node.name() + " after a restart", told, cluster.awaitResultSince(Instant.now()));
  }

  @Test
  void strangers_do_not_join() throws Exception {
    Path ours = certificates("ours", "core-1", "worker-1");
    Path theirs = certificates("theirs", "worker-8");
    NodeProcess core = cluster.cores(1).core(1, tls(ours, "core-1")).start().awaitStarted();
    cluster.worker(1, tls(ours, "worker-1")).start();
    cluster.awaitWorkerNodes(1);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(1);

    NodeProcess other = cluster.worker(8, tls(theirs, "worker-8")).start();
    NodeProcess plain = cluster.worker(9).start();
    for (NodeProcess stranger : List.of(other, plain)) {
      Awaitility.await(stranger.name() + " says that it is in no cluster")
          .atMost(2, TimeUnit.MINUTES)
          .until(() -> !stranger.events("node-alone").isEmpty());
    }

    cluster.awaitFinished();
    JsonNode end = cluster.status().orElseThrow();
    assertThat(TestCluster.elements(end.path("nodes")).map(node -> node.path("name").asText()))
        .hasSize(2)
        .doesNotContain(other.name(), plain.name());
    SEARCH.requireWhole(cluster.run());
  }

  @Test
  void a_thousand_connections_that_break_in_the_handshake_leave_nothing_behind() throws Exception {
    Path ours = certificates("ours", "core-1", "worker-1");
    int weightsPort = TestMachine.freePort();
    NodeProcess core =
        cluster
            .cores(1)
            .core(1, tls(ours, "core-1"), "nas.cluster.weights-port = " + weightsPort)
            .start()
            .awaitStarted();
    cluster.worker(1, tls(ours, "worker-1")).start();
    cluster.awaitWorkerNodes(1);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);
    ClusterClient client = TestCluster.client(core);
    client.command("pause", "");
    awaitIdle(core);
    long threads = core.threads();
    long openFiles = core.openFiles();

    String seed = cluster.seed(1);
    BrokenHandshake handshake = new BrokenHandshake();
    for (int connection = 0; connection < 500; connection++) {
      handshake.with(Integer.parseInt(seed.substring(seed.indexOf(':') + 1)));
      handshake.with(weightsPort);
    }
    Instant last = Instant.now();
    awaitIdle(core);
    Awaitility.await("no thread or socket is left over")
        .atMost(2, TimeUnit.MINUTES)
        .until(() -> core.threads() <= threads + 5 && core.openFiles() <= openFiles + 5);
    TestCluster.report("a node after 1,000 broken handshakes", last, Instant.now());
    client.command("resume", "");

    cluster.awaitFinished();
    assertThat(core.events("lease-lost")).isEmpty();
    SEARCH.requireWhole(cluster.run());
  }

  /** Waits until a node's CPU usage is below 10 %. */
  private static void awaitIdle(NodeProcess node) {
    AtomicReference<Duration> before = new AtomicReference<>(node.cpuTime());
    Awaitility.await(node.name() + " is idle")
        .pollInterval(2, TimeUnit.SECONDS)
        .atMost(1, TimeUnit.MINUTES)
        .until(
            () -> {
              Duration now = node.cpuTime();
              return now.minus(before.getAndSet(now)).toMillis() < 200;
            });
  }

  @Test
  void a_search_does_not_notice_that_the_clock_is_set_back() throws Exception {
    TestClock clock = TestClock.in(cluster.folder());
    NodeProcess core = cluster.cores(1).core(1, clock.prefix()).start().awaitStarted();
    NodeProcess worker = cluster.worker(1, clock.prefix()).start();
    cluster.awaitWorkerNodes(1);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    clock.setBack(Duration.ofHours(1));

    cluster.awaitFinished();
    assertThat(TestCluster.time(core.events("search-over").get(0)))
        .isBefore(TestCluster.time(core.events("search-accepted").get(0)));
    assertThat(core.events("lease-lost")).isEmpty();
    assertThat(worker.events("node-rejoins")).isEmpty();
    SEARCH.requireWhole(cluster.run());
  }

  private Path certificates(String authority, String... nodes) throws IOException {
    Path folder = cluster.folder().resolve(authority);
    String[] arguments = new String[nodes.length + 3];
    arguments[0] = "certs";
    arguments[1] = "--out";
    arguments[2] = folder.toString();
    System.arraycopy(nodes, 0, arguments, 3, nodes.length);
    SmallSearch.Ended ended = SmallSearch.plain(arguments);
    assertThat(ended.code()).as(ended.err()).isZero();
    return folder;
  }

  private static String tls(Path certificates, String node) {
    return """
        nas.cluster.tls {
          enabled = true
          key = "%1$s/%2$s.key"
          certificate = "%1$s/%2$s.crt"
          authority = "%1$s/ca.crt"
        }"""
        .formatted(certificates, node);
  }

  @Test
  void a_search_reports_a_full_disk_and_survives_it() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(cluster.folder().resolve("runs"), 48)) {
      cluster.submit(cluster.start(2), LONG_SEARCH);
      cluster.awaitEpoch(2);

      Path filler = disk.fill();
      cluster.awaitStatus(
          "the search goes on and tells of the disk",
          now -> now.toString().contains("no checkpoint could be saved"));
      Files.delete(filler);
      cluster.awaitStatus(
          "the disk has room", now -> !now.toString().contains("no checkpoint could be saved"));

      cluster.awaitFinished();
      LONG_SEARCH.requireWhole(cluster.run());
    }
  }
}
