package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.SmallRuns;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a search that evaluates architectures with a user's program on a cluster. */
@Tag("slow")
class ClusterProgramTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new Decision("a", List.of(1, 2, 3, 4)),
              new Decision("b", List.of(1, 2, 3, 4, 5, 6))));
  private static final String CONFIG =
      """
      nas {
        search-space.decisions = [{ name = a, choices = [1, 2, 3, 4] }, { name = b, choices = [1, 2, 3, 4, 5, 6] }]
        evaluation { kind = command, command = [sh, -c, "sleep 1; echo '{\\"reward\\": 1}'"] }
        search { epochs = 3, controller-steps = 8 }
        workers.lease-timeout = 5 s
      }
      """;

  @RegisterExtension final TestCluster cluster = new TestCluster();

  @Test
  void programs_run_where_they_are_allowed_and_a_lost_evaluation_is_repeated() throws Exception {
    NodeProcess core = cluster.start(1);
    NodeProcess killed = cluster.worker(2, "nas.cluster.allow-programs = true").start();
    cluster.worker(3, "nas.cluster.allow-programs = true").start();
    cluster.awaitWorkerNodes(3);
    TestCluster.client(core).submit(TestCluster.RUN, CONFIG, 0, 1);
    JsonNode status =
        cluster.awaitStatus(
            "worker 1 does not run the program",
            now -> now.toString().contains("cluster.allow-programs"));
    assertThat(status.path("workers")).noneMatch(worker -> id(worker).startsWith("worker-1-"));

    cluster.awaitStatus(
        "worker 2 works", now -> now.toString().contains("\"worker-2-1\",\"device\":\"cpu\""));
    killed.kill();
    cluster.awaitFinished();

    Path history = cluster.run().resolve("history.jsonl");
    assertThat(HistoryFile.read(history, SPACE).lines())
        .extracting(Trial::step)
        .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 24).boxed().toList());
    assertThat(HistoryFile.read(history, SPACE).lines())
        .extracting(Trial::architecture)
        .doesNotHaveDuplicates();
    assertThat(cluster.run().resolve("best").resolve("architecture.json")).exists();
  }

  @Test
  void without_shared_folders_a_training_continues_on_another_node() throws Exception {
    String config =
        """
        nas {
          corpus.path = "%s"
          search-space.nodes = 3
          evaluation.kind = scratch
          from-scratch { epochs = 1000000, time-budget = 15 s }
          search { epochs = 1, controller-steps = 1 }
          checkpoint.interval = 1 s
          workers.lease-timeout = 5 s
        }
        """
            .formatted(SmallRuns.corpus(cluster.folder()));
    NodeProcess core = cluster.cores(1).core(1).start().awaitStarted();
    NodeProcess killed = workerApart(1);
    cluster.awaitWorkerNodes(1);
    TestCluster.client(core).submit(TestCluster.RUN, config, 0, 1);
    Path copy = RunFile.copies(cluster.run()).resolve("0.zip");
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(copy));
    killed.kill();
    NodeProcess next = workerApart(2);
    cluster.awaitFinished();

    assertThat(next.events("evaluation-continued")).hasSize(1);
    Path output = RunFile.evaluation(cluster.run(), 0).resolve("stdout.txt");
    assertThat(Files.readAllLines(output))
        .filteredOn(line -> line.startsWith("{\"step\":1,"))
        .hasSize(1);
    assertThat(copy).doesNotExist();
  }

  /** Starts a worker node that does not see the folders of other nodes. */
  private NodeProcess workerApart(int number) throws IOException {
    return cluster
        .worker(number, "nas.run.directory = \"%s\"".formatted(runs(number)))
        .byScript("")
        .start();
  }

  private Path runs(int worker) {
    return cluster.folder().resolve("runs-of-worker-" + worker);
  }

  private static String id(JsonNode worker) {
    return worker.path("id").asText();
  }
}
