package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;

/**
 * Compares {@code actornas.search_model} with random search and with the best uniform design. Two
 * jobs run side by side, each with all its processes on one core.
 */
public final class LayerChoices {

  private static final List<String> METHODS = List.of("enas-memory", "random", "uniform");

  private LayerChoices() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    int seeds = jobs.smoke() ? 1 : 5;
    int count = seeds * METHODS.size();
    for (int first = 0; first < count; first += 2) {
      Map<String, Process> running = new LinkedHashMap<>();
      for (int job = first; job < Math.min(count, first + 2); job++) {
        String method = METHODS.get(job % METHODS.size());
        int seed = 1 + job / METHODS.size();
        List<String> command =
            new ArrayList<>(List.of("taskset", "--cpu-list", Integer.toString(job - first)));
        command.addAll(
            SupernetJobs.python(
                "layer_choices.py", method, seed, jobs.smoke() ? 30 : 180, jobs.folder()));
        running.put(method + seed, jobs.start(method + seed, command));
      }
      for (Map.Entry<String, Process> job : running.entrySet()) {
        jobs.await(job.getKey(), job.getValue());
      }
    }
    for (int seed = 1; seed <= seeds; seed++) {
      double uniform = read(jobs, "uniform" + seed).required("test").asDouble();
      for (String method : METHODS) {
        JsonNode measured = read(jobs, method + seed);
        double errors = measured.required("test").asDouble();
        results.accept(
            Result.of("Choices in a model", "seed %d, %s".formatted(seed, method))
                .with("seconds", measured.required("seconds").asDouble())
                .with("FLOPs", measured.required("flops").asDouble())
                .with("test errors in %", errors)
                .with("errors / those of the uniform design", errors / uniform));
      }
    }
  }

  static JsonNode read(SupernetJobs jobs, String job) throws IOException {
    List<String> lines = Files.readAllLines(jobs.output(job));
    return new JsonMapper().readTree(lines.get(lines.size() - 1));
  }
}
