package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Spread;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.checkpoint.RunFile;

/**
 * Runs a search with fixed sizes with another build of nas and with this one, in turns. It compares
 * the time up to the final samples and their perplexity. The runs stay, so that nas report can
 * compare the controllers.
 */
public final class ReleaseProcess {
  private static final int SEEDS = 3;
  private static final int CANDIDATES = 15;
  private static final ObjectMapper JSON = new ObjectMapper();

  private ReleaseProcess() {}

  /**
   * Times both builds.
   *
   * @param other the start script of the other build
   * @param directory the folder for the runs
   */
  public static List<Result> measure(Path other, Path directory)
      throws IOException, InterruptedException {
    Path runs = Files.createTempDirectory(directory, "against-");
    List<Result> results = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      Path theirs = runs.resolve("other-" + seed);
      Path ours = runs.resolve("this-" + seed);
      double before = search(other.toString(), theirs, seed);
      double now = search(NasCommand.OWN, ours, seed);
      results.add(row("the other build, seed " + seed, theirs, before, 1));
      results.add(row("this build, seed " + seed, ours, now, now / before));
    }
    return results;
  }

  /** Returns the seconds of a search, without those of its final samples. */
  private static double search(String nas, Path run, int seed)
      throws IOException, InterruptedException {
    List<String> lines =
        NasCommand.run(
            nas,
            "run",
            "--json",
            "--data=glosses",
            "--set=model.hidden-size=64", // fixed sizes, which every build has
            // a race would only estimate most perplexities
            "--set=search.race-size=1",
            "--set=search.final-samples=" + CANDIDATES,
            "--seed=" + seed,
            "--out=" + run.getParent(),
            "--run-id=" + run.getFileName());
    JsonNode summary = JSON.readTree(lines.get(lines.size() - 1));
    return summary.required("elapsed_seconds").asDouble()
        - summary.required("phase_seconds").required("final").asDouble()
        - summary.at("/phase_seconds/finals").asDouble(0);
  }

  private static Result row(String subject, Path run, double seconds, double share)
      throws IOException {
    List<JsonNode> history = SupernetJobs.read(RunFile.HISTORY.in(run));
    double[] candidates =
        history.stream()
            .filter(line -> line.path("stage").asText().equals("derivation"))
            .mapToDouble(line -> line.path("perplexity").asDouble(Double.POSITIVE_INFINITY))
            .toArray();
    return Result.of(
            "A search on %d cores".formatted(Runtime.getRuntime().availableProcessors()), subject)
        .with("seconds up to the final samples", seconds)
        .with("share of the other build's", share)
        .with("median perplexity of the candidates", Spread.of(candidates).median())
        .with("best perplexity", Arrays.stream(candidates).min().orElseThrow());
  }
}
