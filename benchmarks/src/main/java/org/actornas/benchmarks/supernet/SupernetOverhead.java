package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;

/**
 * Times the convolutional search beside a plain PyTorch loop. The two take turns at each request.
 */
public final class SupernetOverhead {
  private SupernetOverhead() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    Path file = jobs.folder().resolve("overhead.jsonl");
    // the worker sees no progress during the plain loop's turn
    List<String> search =
        jobs.cnn(
            SupernetJobs.python("recorded_cnn.py", file, "in-turns"),
            "--set=workers.lease-timeout=10m");
    double begun = SupernetJobs.now();
    double seconds = jobs.run("overhead", jobs.nas("overhead", search));
    List<JsonNode> requests = SupernetJobs.read(file);
    times(requests, begun, seconds).forEach(results);
    results.accept(
        row(
            "test accuracy",
            SupernetJobs.testAccuracy(jobs.folder().resolve("overhead")),
            requests.get(requests.size() - 1).required("plain_accuracy").asDouble()));
  }

  /** Divides the time of a search. All but the plain loop's turns counts for nas. */
  static List<Result> times(List<JsonNode> requests, double begun, double seconds) {
    double first = requests.get(0).required("received").asDouble();
    double last = requests.get(requests.size() - 1).required("answered").asDouble();
    double paused = sum(requests, "paused");
    double plain = sum(requests, "plain_seconds");
    double plainStartUp = sum(requests, "plain_start_up");
    return List.of(
        row("start-up, s", first - begun, plainStartUp),
        row("from the first minibatch to the tested winner, s", last - first - paused, plain),
        row("the whole command, s", seconds - paused, plainStartUp + plain));
  }

  private static double sum(List<JsonNode> requests, String key) {
    return requests.stream().mapToDouble(request -> request.required(key).asDouble()).sum();
  }

  private static Result row(String subject, double ours, double plain) {
    return Result.of("The convolutional supernet beside a plain loop", subject)
        .with("nas run", ours)
        .with("plain PyTorch", plain)
        .with("ratio", ours / plain);
  }
}
