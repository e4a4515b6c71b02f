package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.actornas.cluster.client.ClusterClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Several searches on one cluster. */
@Tag("slow")
class ClusterQueueTest {
  private static final ClusterSearch LONG_SEARCH = new ClusterSearch(100_000);
  private static final ClusterSearch SHORT_SEARCH = new ClusterSearch(2);

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void searches_share_the_nodes_and_make_room_for_one_with_a_higher_priority() throws Exception {
    NodeProcess core = cluster.cores(1).core(1, "nas.cluster.searches-at-once = 2").start();
    cluster.startWorkers(1, 2);
    core.awaitStarted();
    cluster.awaitWorkerNodes(2);
    ClusterClient client = TestCluster.client(core);

    client.submit("first", LONG_SEARCH.config(cluster.folder()), 0, 1);
    client.submit("second", LONG_SEARCH.config(cluster.folder()), 0, 1);
    awaitBusy("first", "second");
    client.submit("urgent", SHORT_SEARCH.config(cluster.folder()), 1, 1);
    cluster.awaitStatus("the second makes room", now -> stage(now, "second").equals("queued"));
    cluster.awaitStatus("the urgent one is over", now -> stage(now, "urgent").equals("finished"));

    awaitBusy("first", "second");
    assertThat(core.events("search-resumed"))
        .singleElement()
        .satisfies(
            resumed -> assertThat(resumed.path("run").asText()).isEqualTo("second"),
            resumed -> assertThat(resumed.path("epoch").asInt()).isPositive());
    SHORT_SEARCH.requireWhole(cluster.folder().resolve("runs").resolve("urgent"));
    for (String run : List.of("first", "second")) {
      client.command("stop", run);
      cluster.awaitStatus(run + " is stopped", now -> stage(now, run).equals("stopped"));
    }
  }

  /** Waits until each of the searches has a node and has ended an epoch. */
  private void awaitBusy(String... runs) {
    cluster.awaitStatus(
        "all searches run",
        now ->
            nodesOf(now).equals(Set.of(runs))
                && TestCluster.elements(now.path("searches"))
                    .filter(search -> Set.of(runs).contains(search.path("run").asText()))
                    .allMatch(search -> search.path("epoch").asInt() > 1));
  }

  private static Set<String> nodesOf(JsonNode status) {
    return TestCluster.elements(status.path("nodes"))
        .map(node -> node.path("run").asText())
        .filter(run -> !run.isEmpty())
        .collect(Collectors.toSet());
  }

  private static String stage(JsonNode status, String run) {
    return TestCluster.elements(status.path("searches"))
        .filter(search -> search.path("run").asText().equals(run))
        .map(search -> search.path("stage").asText())
        .findFirst()
        .orElse("");
  }
}
