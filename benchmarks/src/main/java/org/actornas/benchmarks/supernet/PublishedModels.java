package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;

/**
 * Compares {@code actornas.shrink} on published models with fewer layers and with Torch-Pruning,
 * each with distillation in the same time.
 */
public final class PublishedModels {
  private static final String TITLE = "Published models: distance from the original, and score";

  private PublishedModels() {}

  public static void measure(SupernetJobs jobs, Path data, Consumer<Result> results)
      throws IOException, InterruptedException {
    var unused =
        jobs.run(
            "published",
            SupernetJobs.python(
                "published_suite.py", data, jobs.folder(), jobs.smoke() ? "smoke" : "all"));
    List<String> lines = Files.readAllLines(jobs.output("published"));
    double logarithms = 0;
    for (String line : lines) {
      JsonNode row = new JsonMapper().readTree(line);
      Result result =
          Result.of(
              TITLE, "%s, seed %s".formatted(row.required("task").asText(), row.required("seed")));
      for (var number : row.required("numbers").properties()) {
        result = result.with(number.getKey(), number.getValue().asDouble());
      }
      results.accept(result);
      logarithms += Math.log(row.requiredAt("/numbers/ratio").asDouble());
    }
    results.accept(
        Result.of(TITLE, "geometric mean").with("ratio", Math.exp(logarithms / lines.size())));
  }
}
