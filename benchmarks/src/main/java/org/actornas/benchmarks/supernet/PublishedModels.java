package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
    List<JsonNode> rows = rows(jobs, "published_suite.py", data);
    double logarithms = 0;
    for (JsonNode row : rows) {
      String name = "%s, seed %s".formatted(row.required("task").asText(), row.required("seed"));
      results.accept(result(TITLE, name, row));
      logarithms += Math.log(row.requiredAt("/numbers/ratio").asDouble());
    }
    results.accept(
        Result.of(TITLE, "geometric mean").with("ratio", Math.exp(logarithms / rows.size())));
  }

  /** Runs a script whose lines name their own table and row. */
  public static void measure(String script, SupernetJobs jobs, Path data, Consumer<Result> results)
      throws IOException, InterruptedException {
    for (JsonNode row : rows(jobs, script, data)) {
      results.accept(result(row.required("table").asText(), row.required("row").asText(), row));
    }
  }

  private static List<JsonNode> rows(SupernetJobs jobs, String script, Path data)
      throws IOException, InterruptedException {
    String length = jobs.smoke() ? "smoke" : "all";
    var _ = jobs.run("published", SupernetJobs.python(script, data, jobs.folder(), length));
    List<JsonNode> rows = new ArrayList<>();
    for (String line : Files.readAllLines(jobs.output("published"))) {
      rows.add(new JsonMapper().readTree(line));
    }
    return rows;
  }

  private static Result result(String title, String name, JsonNode row) {
    Result result = Result.of(title, name);
    for (var number : row.required("numbers").properties()) {
      result = result.with(number.getKey(), number.getValue().asDouble());
    }
    return result;
  }
}
