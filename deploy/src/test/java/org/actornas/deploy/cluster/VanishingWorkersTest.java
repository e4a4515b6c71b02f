package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests worker nodes that go away, with the default settings for failure detection. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class VanishingWorkersTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(1);

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void the_other_nodes_outlive_workers_that_vanish_one_after_another() throws Exception {
    NodeProcess core = cluster.asShipped().cores(1).core(1).start();
    List<NodeProcess> workers = cluster.startWorkers(1, 5);
    cluster.awaitMembers(6);
    cluster.awaitWorkerNodes(5);

    // the fourth worker dies after it has reported the first one as unreachable
    for (NodeProcess worker : workers.subList(0, 4)) {
      Thread.sleep(4_000);
      worker.kill();
    }
    awaitEvents(core, "node-lost", 4);
    cluster.submit(core, SEARCH);
    cluster.awaitFinished();

    SEARCH.requireWhole(cluster.run());
    assertThat(workers.get(4).events("node-rejoins")).isEmpty();
    assertThat(core.events("node-unreachable"))
        .extracting(event -> event.path("name").asText())
        .contains("worker-1", "worker-2", "worker-3", "worker-4");
    try (InputStream page = core.http().orElseThrow().resolve("/metrics").toURL().openStream()) {
      assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
          .contains("reachable{node=\"worker-1\"} 0.0", "reachable{node=\"worker-5\"} 1.0");
    }
  }

  @Test
  void a_drained_worker_leaves_without_a_warning() throws Exception {
    NodeProcess core = cluster.asShipped().cores(1).core(1).start().awaitStarted();
    NodeProcess worker = cluster.worker(1).start();
    cluster.awaitWorkerNodes(1);
    cluster.submit(core, new ClusterSearch(1000));
    cluster.awaitEpoch(1);
    awaitEvents(core, "worker-joined", 1);
    int ofCore = core.log().length();
    int ofWorker = worker.log().length();

    TestCluster.client(core).drain(worker.name());
    assertThat(worker.awaitExit()).isZero();
    awaitEvents(core, "node-left", 1);
    Thread.sleep(5_000); // Akka tries to connect to the node for some seconds more

    assertThat((core.log().substring(ofCore) + worker.log().substring(ofWorker)).lines())
        .filteredOn(line -> line.contains("\"level\":\"warn\""))
        .filteredOn(line -> !line.contains("\"event\":") || line.contains("\"event\":\"node-"))
        .isEmpty();
  }

  private static void awaitEvents(NodeProcess core, String event, int count) {
    Awaitility.await(event)
        .atMost(2, TimeUnit.MINUTES)
        .failFast("the core node has ended", () -> !core.isAlive())
        .until(() -> core.events(event).size() == count);
  }
}
