package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.actornas.cluster.client.ClusterClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A search survives the loss of any process of its cluster. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ClusterSurvivalTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(6);

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void a_search_survives_a_killed_worker() throws Exception {
    // other tests run at the same time, and may delay heartbeats
    NodeProcess core = cluster.asShipped().cores(1).core(1).start();
    NodeProcess killed = cluster.startWorkers(1, 2).get(1);
    cluster.awaitWorkerNodes(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    long task = cluster.holdInLease(killed).path("task").asLong();
    Instant kill = Instant.now();
    killed.kill();
    cluster.awaitFinished();

    assertThat(TestCluster.takenAway(core))
        .anySatisfy(lost -> assertThat(lost.path("task").asLong()).isEqualTo(task));
    TestCluster.report(
        "the task of a killed worker", kill, cluster.awaitEvent(core, "lease-reissued", task));
    SEARCH.requireWhole(cluster.run());
  }

  @Tag("integration")
  @Test
  void a_killed_core_resumes_the_search() throws Exception {
    NodeProcess core = cluster.asShipped().start(2);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    Instant kill = Instant.now();
    core.kill();
    core.start();
    TestCluster.report("a killed core node", kill, cluster.awaitResultSince(kill));

    cluster.awaitFinished();
    assertThat(core.events("search-resumed")).hasSize(1);
    SEARCH.requireWhole(cluster.run());
  }

  @Tag("slow")
  @Test
  void workers_come_and_go_within_an_epoch() throws Exception {
    NodeProcess core = cluster.asShipped().cores(1).core(1).start();
    NodeProcess drained = cluster.worker(1).start();
    cluster.awaitWorkerNodes(1);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);
    ClusterClient client = TestCluster.client(core);

    client.command("pause", ""); // otherwise the search would end before the workers join
    cluster.startWorkers(2, 3);
    cluster.awaitWorkerNodes(3);
    client.command("resume", "");
    // ensures that the node holds a lease, which it must finish before it leaves
    cluster.holdInLease(drained);
    Instant drain = Instant.now();
    client.drain(drained.name());
    drained.goOn();
    assertThat(drained.awaitExit()).isZero();
    TestCluster.report("a drained worker, which has left,", drain, Instant.now());

    cluster.awaitFinished();
    assertThat(core.events("lease-lost")).isEmpty();
    SEARCH.requireWhole(cluster.run());
  }
}
