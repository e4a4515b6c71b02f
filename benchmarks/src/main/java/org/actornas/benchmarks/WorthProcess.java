package org.actornas.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;

/**
 * Compares the model of the default search with its LSTM, and with random cells whose finals also
 * get the time of the search. Both winners are trained for the same number of minibatches.
 */
final class WorthProcess {

  private static final int RANDOM_CELLS = 16;
  private static final ObjectMapper JSON = new ObjectMapper();

  private WorthProcess() {}

  static List<Result> measure(int seed, Path directory) throws IOException, InterruptedException {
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
            .with("seconds of the search", search.required("elapsed_seconds").asDouble())
            .with("seconds of random cells", random.required("elapsed_seconds").asDouble()));
  }

  private static JsonNode random(Path runs, int seed, JsonNode search)
      throws IOException, InterruptedException {
    SearchConfig config = settings(runs.resolve("search"));
    JsonNode phases = search.required("phase_seconds");
    double searching =
        search.required("elapsed_seconds").asDouble()
            - phases.required("preparing").asDouble()
            - phases.required("finals").asDouble();
    long length = search.requiredAt("/finals/minibatches").asLong();
    long trainings = 2 * length;
    double perSecond =
        tokensOfFinals(runs.resolve("search"))
            / config.scratch().sizes().tokens()
            / phases.required("finals").asDouble();
    long shared = (long) config.search().epochs() * config.search().shared().minibatches();
    double wanted = minibatches(config.finals(), shared, length) + searching * perSecond;
    long halving =
        LongStream.rangeClosed(1, RANDOM_CELLS * length)
            .filter(some -> minibatches(limits(some, trainings), 1, length) >= wanted)
            .findFirst()
            .orElse(RANDOM_CELLS * length);
    FinalsPlan.Limits limits = limits(halving, trainings);
    // With one minibatch of shared training, the budget counts minibatches.
    return run(
        runs,
        "random",
        "--seed=" + seed,
        "--strategy=random",
        "--epochs=1",
        "--set=search.shared-minibatches=1",
        "--set=search.controller-steps=1",
        "--set=search.final-samples=" + RANDOM_CELLS,
        "--set=finals.candidates=" + RANDOM_CELLS,
        "--set=finals.budget=" + limits.budget(),
        "--set=finals.halving-share=" + limits.halvingShare());
  }

  private static SearchConfig settings(Path run) throws IOException {
    try {
      return new ConfigSources().file(run.resolve("config.conf")).resolve().settings();
    } catch (InvalidConfigException e) {
      throw new IOException(e);
    }
  }

  private static FinalsPlan.Limits limits(long halving, long trainings) {
    float budget = halving + trainings;
    return new FinalsPlan.Limits(budget, halving / budget, RANDOM_CELLS, Integer.MAX_VALUE);
  }

  private static long minibatches(FinalsPlan.Limits limits, long shared, long length) {
    return FinalsPlan.of(limits, (double) shared, length).orElseThrow().minibatches();
  }

  /** Includes the trainings that diverged, because they took time too. */
  private static double tokensOfFinals(Path run) throws IOException {
    double tokens = 0;
    for (String line : Files.readAllLines(run.resolve("logs/local.jsonl"))) {
      JsonNode event = JSON.readTree(line);
      if (event.path("work").asText().equals("train-finalist")) {
        tokens += event.path("tokens").asDouble();
      }
    }
    return tokens;
  }

  private static JsonNode run(Path runs, String name, String... options)
      throws IOException, InterruptedException {
    Stream<String> command =
        Stream.of(NasCommand.OWN, "run", "--json", "--out=" + runs, "--run-id=" + name);
    List<String> lines =
        NasCommand.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    return JSON.readTree(lines.get(lines.size() - 1));
  }

  private static double test(JsonNode summary, String model) {
    return summary.requiredAt("/finals/" + model + "/test_perplexity").asDouble();
  }
}
