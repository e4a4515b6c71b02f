package org.actornas.benchmarks.supernet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;

/** Compares a step and a trial of {@code actornas.search_model} with a plain loop. */
public final class FinalStep {
  private FinalStep() {}

  public static void measure(SupernetJobs jobs, Consumer<Result> results)
      throws IOException, InterruptedException {
    for (String model : List.of("cnn", "transformer", "mlp")) {
      List<String> command = SupernetJobs.python("final_step.py", model, jobs.smoke() ? 1 : 61);
      jobs.await(model, jobs.start(model, command));
      JsonNode found = LayerChoices.read(jobs, model);
      double[] ours = rounds(found, "milliseconds");
      double[] plain = rounds(found, "plain_milliseconds");
      double[] ratios =
          IntStream.range(0, ours.length).mapToDouble(i -> ours[i] / plain[i]).toArray();
      results.accept(
          Result.of("A final step and a trial", model)
              .with("ms of the loop's step", plain)
              .with("our step / the loop's", ratios)
              .with("operations of our step", found.requiredAt("/step/operations").asDouble())
              .with("of the loop's", found.requiredAt("/plain_step/operations").asDouble())
              .with("waits of our step", found.requiredAt("/step/waits").asDouble())
              .with("operations of a trial", found.requiredAt("/trial/operations").asDouble())
              .with("of a forward pass", found.requiredAt("/forward/operations").asDouble())
              .with("waits of a trial", found.requiredAt("/trial/waits").asDouble()));
    }
  }

  private static double[] rounds(JsonNode found, String key) {
    JsonNode values = found.required(key);
    return IntStream.range(0, values.size()).mapToDouble(i -> values.get(i).asDouble()).toArray();
  }
}
