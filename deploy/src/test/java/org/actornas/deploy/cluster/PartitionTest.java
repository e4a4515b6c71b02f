package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.actornas.cluster.client.ClusterClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests network partitions that outlast the cluster's failure timeout. */
@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class PartitionTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(6);
  private static final ClusterSearch LONG_SEARCH = new ClusterSearch(100);
  private static final int CORE = 1;
  private static final int PORT = 25520;

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void a_worker_that_was_cut_off_comes_back() throws Exception {
    try (TestNetwork network = TestNetwork.make()) {
      NodeProcess core = core(network);
      worker(network, 2);
      NodeProcess cut = worker(network, 3);
      cluster.awaitWorkerNodes(2);
      cluster.submit(core, SEARCH);
      cluster.awaitEpoch(2);

      Instant moment = Instant.now();
      network.cut(3);
      TestCluster.report("a worker cut off", moment, cluster.awaitResultSince(moment));
      ClusterClient client = TestCluster.client(core);
      client.command(
          "pause", ""); // otherwise the search would end before the cluster removes the worker
      cluster.awaitWorkerNodes(1);
      awaitRejoining(cut);
      Instant healed = Instant.now();
      network.heal(3);
      cluster.awaitWorkerNodes(2);
      TestCluster.report("a healed worker, which is back,", healed, Instant.now());
      client.command("resume", "");

      cluster.awaitFinished();
      SEARCH.requireWhole(cluster.run());
    }
  }

  @Test
  void a_core_that_was_cut_off_gets_its_workers_back() throws Exception {
    try (TestNetwork network = TestNetwork.make()) {
      NodeProcess core = core(network);
      NodeProcess first = worker(network, 2);
      NodeProcess second = worker(network, 3);
      cluster.awaitWorkerNodes(2);
      cluster.submit(core, SEARCH);
      cluster.awaitEpoch(2);

      network.cut(CORE);
      awaitRejoining(first);
      awaitRejoining(second);
      Instant healed = Instant.now();
      network.heal(CORE);
      TestCluster.report("a healed core node", healed, cluster.awaitResultSince(healed));

      cluster.awaitFinished();
      assertThat(core.events("search-resumed")).isEmpty();
      SEARCH.requireWhole(cluster.run());
    }
  }

  /** Core node 2 can reach core node 1, but not vice versa. Both can reach core node 3. */
  @Test
  void a_search_goes_on_when_one_core_no_longer_hears_another() throws Exception {
    try (TestNetwork network = TestNetwork.make()) {
      cluster.cores(
          IntStream.rangeClosed(1, 3)
              .mapToObj(number -> TestNetwork.address(number) + ":" + PORT)
              .toList());
      List<NodeProcess> cores = new ArrayList<>();
      for (int number = 1; number <= 3; number++) {
        cores.add(core(network, number));
      }
      worker(network, 4);
      worker(network, 5);
      cluster.awaitWorkerNodes(2);
      cluster.awaitMembers(5);
      cluster.submit(cores.get(0), LONG_SEARCH);
      cluster.awaitEpoch(2);

      Instant muted = Instant.now();
      network.mute(1, 2, PORT);
      for (NodeProcess core : cores.subList(0, 2)) {
        assertThat(core.awaitExit()).isEqualTo(9);
      }
      TestCluster.report("the end of two cores", muted, Instant.now());
      Instant ended = Instant.now();
      TestCluster.report("the third core", ended, cluster.awaitResultSince(ended));
      network.unmute(1, 2, PORT);
      for (NodeProcess core : cores.subList(0, 2)) {
        core.start();
      }

      cluster.awaitMembers(5);
      cluster.awaitFinished();
      LONG_SEARCH.requireWhole(cluster.run());
    }
  }

  private static void awaitRejoining(NodeProcess node) {
    Awaitility.await(node.name() + " has left its cluster")
        .atMost(2, TimeUnit.MINUTES)
        .until(() -> !node.events("node-rejoins").isEmpty());
  }

  private NodeProcess core(TestNetwork network) throws Exception {
    cluster.cores(List.of(TestNetwork.address(CORE) + ":" + PORT));
    return core(network, CORE).awaitStarted();
  }

  private NodeProcess core(TestNetwork network, int number) throws Exception {
    network.add(number);
    return cluster
        .core(
            number,
            network.on(number),
            "nas.cluster.http.host = \"%s\"".formatted(TestNetwork.address(number)))
        .start();
  }

  private NodeProcess worker(TestNetwork network, int number) throws Exception {
    network.add(number);
    return cluster
        .worker(
            number,
            network.on(number),
            "nas.cluster.host = \"%s\"".formatted(TestNetwork.address(number)))
        .start();
  }
}
