package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.actornas.runs.UnfinishedModel;
import org.actornas.search.SmallRuns;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a training offers on a cluster does not depend on the problem. The nodes share no files. */
@Tag("integration")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class AnyTrainingTest {

  private static final String PROGRAM =
      """
      import time, actornas, torch

      def loss(model, choices, x):
          for _ in range(10):  # a single sleep would go on while the process is suspended
              time.sleep(0.002)
          return (getattr(torch, choices["f"])(model(x)) - x).square().mean()

      x = torch.randn(256, 4, generator=torch.Generator().manual_seed(1))
      actornas.supernet(model=lambda: torch.nn.Linear(4, 4), optimizer=torch.optim.Adam, loss=loss,
                        evaluate=lambda *given: {"loss": loss(*given)}, train=x[64:], valid=x[:64])
      """;

  @RegisterExtension final TestCluster cluster = new TestCluster();

  @Test
  void a_language_model_shows_its_progress_outlasts_its_workers_and_can_always_be_fetched()
      throws Exception {
    trainWithASlowAndAKilledWorker("text", "weights.npz");
  }

  @Tag("slow")
  @Test
  void a_supernet_does_the_same() throws Exception {
    trainWithASlowAndAKilledWorker("supernet", "weights.safetensors");
  }

  private void trainWithASlowAndAKilledWorker(String problem, String weights) throws Exception {
    Path laptop = Files.createDirectory(cluster.folder().resolve("laptop"));
    describe(problem, laptop);
    NodeProcess core = cluster.asShipped().cores(1).core(1).atHome().start();
    NodeProcess killed = worker(1);
    NodeProcess slow = worker(2);
    cluster.awaitWorkerNodes(2);
    TestCluster.nas(core, laptop, 0, "submit --config search.conf --run-id run");

    await(
        () ->
            core.events("teams-resized").stream()
                .anyMatch(one -> one.path("workers").asInt() == 2));
    JsonNode status =
        cluster.awaitStatus("progress", now -> now.at("/search/training_loss").isNumber());
    assertThat(List.of("minibatches", "loss", "learning_rate", "minibatches_per_second"))
        .allMatch(key -> status.at("/search/training_" + key).asDouble() > 0)
        .allMatch(key -> core.events("training-progress").get(0).path(key).asDouble() > 0);

    long shared = saved(core);
    await(() -> saved(core) > shared);
    int known = core.events("worker-slow").size();
    AutoCloseable brake = slow.throttle();
    try {
      await(
          () ->
              core.events("worker-slow").stream()
                  .skip(known)
                  .anyMatch(one -> one.path("worker").asText().startsWith(slow.name())));
      long before = saved(core);
      await(
          () ->
              saved(core) > before
                  && latest(core).path("worker").asText().startsWith(killed.name()));
    } finally {
      brake.close();
    }

    TestCluster.nas(core, laptop, 0, "fetch run --latest");
    assertThat(laptop.resolve("run/latest").resolve(weights)).isNotEmptyFile();
    long fetched = UnfinishedModel.in(laptop.resolve("run/latest")).orElseThrow().minibatches();

    killed.kill();
    long beforeKill = saved(core);
    await(
        () ->
            saved(core) > beforeKill
                && latest(core).path("worker").asText().startsWith(slow.name()));
    assertThat(slow.events("checkpoint-damaged")).as("it has trained nothing again").isEmpty();

    TestCluster.nas(core, laptop, 0, "stop run");
    cluster.awaitStatus("stopped", TestCluster::isOver);
    assertThat(TestCluster.nas(core, laptop, 0, "fetch run")).contains("resume run");
    assertThat(laptop.resolve("run/best").resolve(weights)).isNotEmptyFile();
    assertThat(UnfinishedModel.in(laptop.resolve("run/best")).orElseThrow().minibatches())
        .isGreaterThan(fetched)
        .isEqualTo(saved(core));
  }

  private void describe(String problem, Path laptop) throws IOException {
    String python = System.getenv().getOrDefault("NAS_PYTORCH", "");
    assumeTrue(problem.equals("text") || !python.isEmpty(), "needs NAS_PYTORCH");
    Files.writeString(laptop.resolve("net.py"), PROGRAM);
    Files.writeString(
        laptop.resolve("search.conf"),
        """
        nas {
        %s
        search { epochs = 1, shared-minibatches = 4, controller-steps = 2, final-samples = 2 }
        finals { minibatches = 1000000, minibatches-per-lease = 150 }
        }
        """
            .formatted(
                problem.equals("text")
                    ? """
      corpus.path = "%s"
      run.recipe = one-stage
      evaluation { batch-size = 4, split-streams = 4 }
      from-scratch { hidden-size = 64, batch-size = 16, bptt-steps = 20, epochs = 100000 }
      finals.average-gradients = false
      """
                        .formatted(SmallRuns.corpus(cluster.folder()))
                    : """
      search-space.decisions = [{ name = f, choices = [relu, tanh] }]
      evaluation { kind = supernet, command = ["%s", net.py] }
      finals.candidates = 1
      """
                        .formatted(python)));
  }

  private NodeProcess worker(int number) throws IOException {
    return cluster
        .worker(
            number,
            "nas.run.directory = runs",
            "nas.cluster.allow-programs = true",
            "nas.tensorflow { intra-op-threads = 1, inter-op-threads = 1 }")
        .atHome()
        .start();
  }

  private static JsonNode latest(NodeProcess core) {
    List<JsonNode> all = core.events("finalist-trained");
    return all.isEmpty() ? TestCluster.tree("{}") : all.get(all.size() - 1);
  }

  private static long saved(NodeProcess core) {
    return latest(core).path("minibatches").asLong();
  }

  private static void await(Callable<Boolean> condition) {
    Awaitility.await().atMost(Duration.ofMinutes(4)).until(condition);
  }
}
