package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the example of a user's supernet on nodes that share no files. */
@Tag("slow")
class ClusterSupernetTest {

  private static final Path EXAMPLES = Path.of("..", "examples", "supernet");
  private static final String MAIN = "if __name__";

  /** Slows training down until the test has disturbed the search. */
  private static final String BRAKE =
      """
      import os, time
      def step(*arguments, fast=step):
          time.sleep(0.3 if os.path.exists("../brake") else 0)
          return fast(*arguments)
      """;

  @RegisterExtension final TestCluster cluster = new TestCluster();

  @Test
  void a_core_without_python_gets_the_model_while_workers_die_join_and_differ() throws Exception {
    assumeTrue(
        new ProcessBuilder("env", "/usr/bin/python3", "-c", "import numpy").start().waitFor() == 0,
        "needs NumPy");
    String program = Files.readString(EXAMPLES.resolve("linear.py")).replace(MAIN, BRAKE + MAIN);
    Path backoff = Files.createFile(cluster.folder().resolve("brake"));
    String bare = Files.createDirectory(cluster.folder().resolve("bare")).toString();
    NodeProcess core = cluster.cores(1).core(1, List.of("env", "-C", bare, "PATH=" + bare)).start();
    NodeProcess killed = worker(1, program, true);
    worker(2, program, false);
    core.awaitStarted();
    cluster.awaitWorkerNodes(2);
    TestCluster.client(core)
        .submit(TestCluster.RUN, Files.readString(EXAMPLES.resolve("linear.conf")), 0, 1);
    cluster.awaitStatus(
        "worker 2 runs no program", now -> now.toString().contains("cluster.allow-programs"));
    cluster.awaitStatus("worker 1 has trained", now -> !core.events("weights-pushed").isEmpty());

    worker(3, program.replace("np.zeros(1,", "np.zeros(2,"), true);
    worker(4, program, true);
    cluster.awaitStatus(
        "worker 3 is refused",
        now -> now.path("nodes").toString().contains("is [2] here, but [1] in the search"));
    cluster.awaitStatus("a round is merged", now -> !core.events("round-merged").isEmpty());
    cluster.holdInLease(killed);
    killed.kill();
    Files.delete(backoff);
    cluster.awaitFinished();

    List<JsonNode> pushes = core.events("weights-pushed");
    assertThat(pushes).map(push -> push.path("task").asLong()).doesNotHaveDuplicates();
    assertThat(pushes)
        .map(push -> push.path("worker").asText())
        .containsOnly("worker-1-1", "worker-4-1");
    assertThat(cluster.run().resolve("best/weights.safetensors")).isNotEmptyFile();
    assertThat(cluster.run().resolve("best/result.json")).content().contains("error");
  }

  private NodeProcess worker(int number, String program, boolean allowsPrograms)
      throws IOException {
    Path home = cluster.folder().resolve("home-" + number);
    Files.writeString(
        Files.createDirectories(home.resolve("examples/supernet")).resolve("linear.py"), program);
    return cluster
        .worker(
            number,
            List.of("env", "-C", home.toString(), "PATH=/usr/bin:/bin"),
            "nas.cluster.allow-programs = " + allowsPrograms,
            "nas.run.directory = \"%s\"".formatted(home.resolve("runs")))
        .start();
  }
}
