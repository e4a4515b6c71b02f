package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.harness.Result;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;

/**
 * Compares four workers of which one is slow with three healthy ones, on a simulated cluster. All
 * train the same sizes for the same time.
 */
public final class SlowWorkerProcess {

  private static final int SECONDS = 45;

  /** The winner has begun to train by this second. */
  private static final int ONSET = 10;

  private SlowWorkerProcess() {}

  public static List<Result> measure(String seed)
      throws IOException, InvalidConfigException, SearchFailedException {
    var _ = SimulatedSearch.of(config(seed, 8), 2, ScalingProcess.MEGABITS); // compiles the code
    SearchConfig config = config(seed, SECONDS);
    SimulatedSearch three = SimulatedSearch.of(config, 3, ScalingProcess.MEGABITS);
    List<Result> results = new ArrayList<>(List.of(row("3 healthy workers", three, three)));
    for (int slowness : List.of(10, 2)) {
      SimulatedSearch four =
          SimulatedSearch.of(
              config, 4, ScalingProcess.MEGABITS, second -> second < ONSET ? 1 : slowness);
      results.add(row("and one that becomes %d times as slow".formatted(slowness), four, three));
    }
    results.add(
        row(
            "and one that is always 10 times as slow",
            SimulatedSearch.of(config, 4, ScalingProcess.MEGABITS, second -> 10),
            three));
    return results;
  }

  private static SearchConfig config(String seed, int seconds)
      throws InvalidConfigException, SearchFailedException {
    return ScalingProcess.onNode(
        ScalingProcess.fitted(
            seed,
            new ConfigSources()
                .demo()
                .assignment("finals.yardstick=none")
                .assignment("budget.time=" + seconds + "s")));
  }

  private static Result row(String subject, SimulatedSearch search, SimulatedSearch three) {
    return Result.of("A slow worker, with a budget of " + SECONDS + " s", subject)
        .with("seconds", search.seconds())
        .with("test perplexity", Math.exp(search.testLoss()))
        .with("divided by that of three", Math.exp(search.testLoss() - three.testLoss()));
  }
}
