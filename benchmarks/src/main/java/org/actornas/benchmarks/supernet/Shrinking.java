package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;

/**
 * Compares {@code actornas.shrink} with uniform pruning and distillation in the same time. The two
 * models run side by side, each with all its processes on one core.
 */
public final class Shrinking {
  private static final List<String> MODELS = List.of("resnet", "transformer");
  private static final Map<String, String> QUALITY =
      Map.of("resnet", "ResNet, test errors in %", "transformer", "transformer, test perplexity");

  private Shrinking() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    var unused =
        jobs.run(
            "corpus",
            List.of(NasCommand.OWN, "corpus", "--out=" + jobs.folder().resolve("glosses")));
    for (int seed = 1; seed <= (jobs.smoke() ? 1 : 3); seed++) {
      List<Process> running = new ArrayList<>();
      for (String model : MODELS) {
        List<String> command =
            new ArrayList<>(List.of("taskset", "--cpu-list", Integer.toString(running.size())));
        command.addAll(
            SupernetJobs.python(
                "shrinking.py", model, seed, jobs.smoke() ? 30 : 120, jobs.folder()));
        running.add(jobs.start(model + seed, command));
      }
      for (String model : MODELS) {
        jobs.await(model + seed, running.get(MODELS.indexOf(model)));
        List<String> lines = Files.readAllLines(jobs.output(model + seed));
        report(model, seed, new JsonMapper().readTree(lines.get(lines.size() - 1)), results);
      }
    }
  }

  private static void report(String model, int seed, JsonNode measured, Consumer<Result> results) {
    double original = measured.required("original").asDouble();
    for (JsonNode row : measured.required("models")) {
      double ours = row.required("ours").asDouble();
      double peer = row.required("peer").asDouble();
      results.accept(
          Result.of(
                  "Smaller models: " + QUALITY.get(model),
                  "seed %d, %s of the FLOPs, %s"
                      .formatted(seed, row.required("bound"), row.required("method").asText()))
              .with("seconds", measured.required("seconds").asDouble())
              .with("original", original)
              .with("shrink", ours)
              .with("uniform pruning", peer)
              .with("our loss of quality / the peer's", (ours - original) / (peer - original)));
    }
  }
}
