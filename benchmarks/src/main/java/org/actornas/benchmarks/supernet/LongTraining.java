package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.benchmarks.harness.TemporaryFolder;

/**
 * Measures what leases cost a training of {@code actornas.search_model}, and what a second node
 * gives.
 */
public final class LongTraining {
  private static final int SEED = 4;

  private LongTraining() {}

  public static void measureLeases(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    try (TemporaryFolder temporary = TemporaryFolder.create()) {
      for (JsonNode phase :
          run(
              jobs,
              "between_leases",
              temporary.path(),
              jobs.smoke() ? 30 : 900,
              jobs.smoke() ? 64 : 2500)) {
        double seconds = phase.required("seconds").asDouble();
        results.accept(
            Result.of("The work between leases", phase.required("phase").asText())
                .with("seconds", seconds)
                .with("between leases, %", 100 * phase.required("between").asDouble() / seconds));
      }
    }
  }

  public static void measureNodes(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    try (TemporaryFolder temporary = TemporaryFolder.create()) {
      List<JsonNode> trainings =
          run(jobs, "two_nodes", temporary.path(), SEED, jobs.smoke() ? 200 : 6000);
      JsonNode alone = trainings.get(0);
      for (JsonNode one : trainings) {
        results.accept(
            Result.of(
                    "One model on a cluster",
                    "%s nodes, %s minibatches"
                        .formatted(one.required("nodes"), one.required("minibatches")))
                .with("validation loss", one.required("loss").asDouble())
                .with("training, s", one.required("training").asDouble())
                .with(
                    "/ one node's",
                    one.required("training").asDouble() / alone.required("training").asDouble())
                .with("whole call, s", one.required("call").asDouble()));
      }
    }
  }

  private static List<JsonNode> run(
      SupernetJobs jobs, String script, Path folder, int first, int second)
      throws IOException, InterruptedException {
    jobs.await(
        script, jobs.start(script, SupernetJobs.python(script + ".py", folder, first, second)));
    return SupernetJobs.read(jobs.output(script));
  }
}
