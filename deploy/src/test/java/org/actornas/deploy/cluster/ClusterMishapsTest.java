package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.checkpoint.Disk;
import org.actornas.search.SmallRuns;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that the guarantees in docs/cluster-reference.md hold when users make mistakes. */
@Tag("slow")
@Timeout(value = 8, unit = TimeUnit.MINUTES)
class ClusterMishapsTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(6);

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void a_core_that_restarts_without_its_cluster_folder_resumes_the_search() throws Exception {
    NodeProcess core = cluster.start(1);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    core.kill();
    Disk.deleteAll(cluster.folder().resolve(core.name()).resolve("logs"));
    core.start();

    cluster.awaitFinished();
    assertThat(core.events("search-resumed")).hasSize(1);
    SEARCH.requireWhole(cluster.run());
  }

  @Test
  void a_search_waits_for_its_folder_and_goes_on() throws Exception {
    cluster.submit(cluster.start(1), SEARCH);
    cluster.awaitEpoch(2);

    Path aside = Files.move(cluster.run(), cluster.folder().resolve("aside"));
    cluster.awaitStatus(
        "the search says that its folder is gone",
        now ->
            TestCluster.stage(now).equals("broken")
                && now.path("message").asText().contains(cluster.run() + " is gone"));
    assertThat(cluster.run()).doesNotExist();
    Files.move(aside, cluster.run());

    cluster.awaitFinished();
    SEARCH.requireWhole(cluster.run());
  }

  @Test
  void a_search_waits_for_its_text_and_goes_on() throws Exception {
    NodeProcess core = cluster.start(1);
    cluster.submit(core, SEARCH);
    cluster.awaitEpoch(2);

    Path text = cluster.folder().resolve("text").resolve("valid.txt");
    Files.writeString(text, Files.readString(text) + "a b c\n");
    core.kill();
    core.start();
    JsonNode status =
        cluster.awaitStatus("it is broken", now -> TestCluster.stage(now).equals("broken"));
    assertThat(status.path("message").asText()).contains("corpus.path", "goes on by itself");
    SmallRuns.corpus(cluster.folder());

    cluster.awaitFinished();
    SEARCH.requireWhole(cluster.run());
  }

  @Test
  void the_second_of_two_clusters_on_one_folder_takes_the_search_over() throws Exception {
    cluster.cores(2);
    NodeProcess first = cluster.core(1, seedOf(1)).start().awaitStarted();
    cluster.worker(1, seedOf(1)).start();
    cluster.awaitWorkerNodes(1);
    cluster.submit(first, SEARCH);
    cluster.awaitEpoch(2);
    TestCluster.client(first).command("pause", ""); // keeps the search from finishing too early

    NodeProcess second = cluster.core(2, seedOf(2)).start().awaitStarted();
    cluster.worker(2, seedOf(2)).start();
    Awaitility.await("the second cluster leads the search")
        .atMost(1, TimeUnit.MINUTES)
        .until(() -> !second.events("search-resumed").isEmpty());
    TestCluster.client(second).command("resume", "");

    Awaitility.await("the search has finished")
        .atMost(2, TimeUnit.MINUTES)
        .until(() -> !second.events("search-over").isEmpty());
    SEARCH.requireWhole(cluster.run());
  }

  private String seedOf(int core) {
    return "nas.cluster.seeds = [\"%s\"]".formatted(cluster.seed(core));
  }

  @Test
  void the_second_of_two_workers_with_one_name_gets_no_work_and_its_status_says_why()
      throws Exception {
    NodeProcess core = cluster.start(1);
    cluster.worker(2, "nas.cluster.name = worker-1").start();
    cluster.awaitWorkerNodes(2);
    cluster.submit(core, SEARCH);

    cluster.awaitStatus(
        "the second node has no work",
        now ->
            TestCluster.elements(now.path("nodes"))
                    .map(node -> node.path("failure").asText())
                    .filter(failure -> failure.contains("has the same name"))
                    .count()
                == 1);
    cluster.awaitFinished();
    assertThat(core.events("lease-lost")).isEmpty();
    assertThat(core.events("worker-joined"))
        .extracting(event -> event.path("worker").asText())
        .isEqualTo(List.of("worker-1-1"));
    SEARCH.requireWhole(cluster.run());
  }
}
