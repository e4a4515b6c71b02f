package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;

/**
 * Compares the model of the default search with its LSTM, and with random cells whose finals get
 * the whole time of the search.
 */
public final class WorthProcess {

  private static final int RANDOM_CELLS = 12;
  private static final ObjectMapper JSON = new ObjectMapper();

  private WorthProcess() {}

  public static List<Result> measure(int seed, Path directory)
      throws IOException, InterruptedException {
    Path runs = Files.createTempDirectory(directory, "worth-" + seed + "-");
    JsonNode search = run(runs, "search", "--seed=" + seed);
    JsonNode random = random(runs, seed, search);
    double found = test(search, "winner");
    return List.of(
        Result.of("Test perplexity after the finals", "seed " + seed)
            .with("search", found)
            .with("LSTM", test(search, "yardstick"))
            .with("random cells", test(random, "winner"))
            .with("search against LSTM, %", 100 * (found / test(search, "yardstick") - 1))
            .with("search against random, %", 100 * (found / test(random, "winner") - 1))
            .with("minibatches of the search", search.requiredAt("/finals/minibatches").asDouble())
            .with(
                "minibatches of random cells", random.requiredAt("/finals/minibatches").asDouble())
            .with("seconds of the search", search.required("elapsed_seconds").asDouble())
            .with("seconds of random cells", random.required("elapsed_seconds").asDouble()));
  }

  private static JsonNode random(Path runs, int seed, JsonNode search)
      throws IOException, InterruptedException {
    return run(
        runs,
        "random",
        "--seed=" + seed,
        "--strategy=random",
        "--epochs=1",
        "--parameters=240k",
        "--time=" + search.required("elapsed_seconds").asLong() + "s",
        // This shared training only measures the speed.
        "--set=search.shared-minibatches=200",
        "--set=search.learning-rate.initial=1e-9",
        "--set=search.controller-steps=1",
        "--set=search.final-samples=" + RANDOM_CELLS);
  }

  static JsonNode run(Path runs, String name, String... options)
      throws IOException, InterruptedException {
    Stream<String> command =
        Stream.of(NasCommand.OWN, "run", "--json", "--out=" + runs, "--run-id=" + name);
    List<String> lines =
        NasCommand.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    return JSON.readTree(lines.get(lines.size() - 1));
  }

  static double test(JsonNode summary, String model) {
    return summary.requiredAt("/finals/" + model + "/test_perplexity").asDouble();
  }
}
