package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.LoopbackCluster;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.checkpoint.RunFile;

/** Times the convolutional search on one worker node and on two. */
public final class SupernetNodes {
  private record Timing(
      double untilFinals, double seconds, double sharedAccuracy, double testAccuracy) {}

  private SupernetNodes() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    for (int seed = 1; seed <= (jobs.smoke() ? 1 : 3); seed++) {
      Timing one = search(jobs, seed, 1);
      results.accept(row("seed " + seed + ", one worker node", one, one));
      results.accept(row("seed " + seed + ", two", search(jobs, seed, 2), one));
    }
  }

  /** Each search gets new nodes, so that neither finds warm JVMs. */
  private static Timing search(SupernetJobs jobs, int seed, int workers)
      throws IOException, InterruptedException {
    String run = "seed-" + seed + "-nodes-" + workers;
    try (LoopbackCluster cluster =
        new LoopbackCluster(
            jobs.folder().resolve(run),
            "--set=cluster.allow-programs=true",
            "--set=workers.count=1")) {
      for (int i = 0; i < workers; i++) {
        cluster.startWorker();
      }
      cluster.awaitNodes(1 + workers);
      long begun =
          cluster.submit(
              run,
              jobs.cnn(
                  SupernetJobs.python(SupernetJobs.EXAMPLES.resolve("cnn.py").toString()),
                  "--seed=" + seed));
      double submitted = SupernetJobs.now();
      double seconds = cluster.awaitEnd(run) - begun / 1e9;
      Path folder = cluster.runs().resolve(run);
      List<JsonNode> samples =
          SupernetJobs.read(RunFile.HISTORY.in(folder)).stream()
              .filter(trial -> trial.path("stage").asText().equals("derivation"))
              .toList();
      Instant scored = Instant.parse(samples.get(samples.size() - 1).required("time").asText());
      return new Timing(
          scored.toEpochMilli() / 1e3 - submitted,
          seconds,
          samples.stream()
              .mapToDouble(trial -> trial.requiredAt("/numbers/accuracy").asDouble())
              .average()
              .orElseThrow(),
          SupernetJobs.testAccuracy(folder));
    }
  }

  private static Result row(String subject, Timing timing, Timing one) {
    return Result.of("The convolutional supernet on a cluster", subject)
        .with("seconds", timing.seconds())
        .with("share of one node's", timing.seconds() / one.seconds())
        .with("seconds until the finals", timing.untilFinals())
        .with("mean accuracy of the final samples", timing.sharedAccuracy())
        .with("test accuracy", timing.testAccuracy());
  }
}
