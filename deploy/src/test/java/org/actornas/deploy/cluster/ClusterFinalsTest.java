package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.runs.FinalsResult;
import org.actornas.search.SmallRuns;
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

  @Test
  void a_model_of_one_stage_takes_in_a_late_node_and_outlives_the_first_one() throws Exception {
    NodeProcess core = cluster.cores(1).core(1).start().awaitStarted();
    NodeProcess killed = apart(1);
    TestCluster.client(core)
        .submit(
            TestCluster.RUN,
            """
    nas {
      corpus.path = "%s"
      run.recipe = one-stage
      budget.time = 60 s
      search { epochs = 1, final-samples = 2 }
      evaluation { batch-size = 4, split-streams = 4 }
      from-scratch { hidden-size = 8, batch-size = 4, bptt-steps = 5, epochs = 100000 }
      finals.minibatches-per-lease = 100
    }
    """
                .formatted(SmallRuns.corpus(cluster.folder())),
            0,
            1);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> !core.events("finalist-trained").isEmpty());
    NodeProcess late = apart(2);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> late.events("lease-done").size() >= 2);
    killed.kill();
    cluster.awaitFinished();

    assertThat(core.events("teams-resized"))
        .extracting(event -> event.required("workers").asInt())
        .startsWith(2)
        .endsWith(1);
    assertThat(TrainedResult.whole(cluster.run()).orElseThrow().testPerplexity()).isLessThan(2);
  }

  private NodeProcess apart(int number) throws IOException {
    return cluster
        .worker(
            number,
            "nas.run.directory = \"%s\"".formatted(cluster.folder().resolve("runs-" + number)))
        .start();
  }
}
