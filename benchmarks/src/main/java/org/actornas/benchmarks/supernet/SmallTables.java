package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;

/** Compares {@code actornas.search_model} with a plain loop, on tables that a model overfits. */
public final class SmallTables {
  private static final List<String> TABLES = List.of("diabetes", "breast_cancer", "wine", "digits");

  private SmallTables() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    for (String table : jobs.smoke() ? TABLES.subList(0, 1) : TABLES) {
      List<JsonNode> splits = new ArrayList<>();
      for (int seed : jobs.smoke() ? List.of(4) : List.of(4, 5, 6)) {
        List<String> command =
            SupernetJobs.python(
                "small_tables.py", table, seed, jobs.smoke() ? 50 : 1000, jobs.folder());
        jobs.await(table + seed, jobs.start(table + seed, command));
        splits.add(LayerChoices.read(jobs, table + seed));
      }
      results.accept(
          Result.of("Small tables", table)
              .with("test loss of the loop", mean(splits, "loop"))
              .with("search / loop", mean(splits, "search") / mean(splits, "loop"))
              .with(
                  "five times as long / search", mean(splits, "longer") / mean(splits, "search")));
    }
  }

  private static double mean(List<JsonNode> splits, String method) {
    return splits.stream()
        .mapToDouble(one -> one.required(method).asDouble())
        .average()
        .orElseThrow();
  }
}
