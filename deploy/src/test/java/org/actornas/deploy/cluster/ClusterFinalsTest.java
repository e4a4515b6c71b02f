package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.actornas.recurrent.TrainedResult;
import org.actornas.runs.FinalsResult;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class ClusterFinalsTest {

  @RegisterExtension final TestCluster cluster = new TestCluster();

  @Test
  void without_shared_folders_another_node_continues_the_finals_of_a_lost_one() throws Exception {
    NodeProcess core = cluster.cores(1).core(1).start().awaitStarted();
    NodeProcess killed = apart(1);
    cluster.submit(
        core,
        new ClusterSearch(
            1,
            List.of(
                "finals { budget = 100, candidates = 2, minibatches-per-lease = 200 }",
                "from-scratch.epochs = 40")));
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> core.events("finalist-trained").size() >= 3);
    killed.kill();
    NodeProcess next = apart(2);
    cluster.awaitFinished();

    // A lease of 200 minibatches has 4,000 tokens. Without the saved state it would have many more.
    assertThat(next.events("lease-done"))
        .isNotEmpty()
        .allMatch(lease -> lease.required("tokens").asInt() < 4500);
    assertThat(FinalsResult.read(cluster.run()).orElseThrow().winner())
        .containsEntry(
            "test_perplexity", TrainedResult.whole(cluster.run()).orElseThrow().testPerplexity());
  }

  private NodeProcess apart(int number) throws IOException {
    return cluster
        .worker(
            number,
            "nas.run.directory = \"%s\"".formatted(cluster.folder().resolve("runs-" + number)))
        .start();
  }
}
