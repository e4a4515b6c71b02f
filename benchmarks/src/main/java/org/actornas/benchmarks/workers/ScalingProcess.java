package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.harness.Result;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;

/**
 * Measures how much sooner the demo reaches a test loss with more workers, on a simulated cluster
 * with 10 Gbit/s. One worker also runs with shorter finals. Its loss is taken to fall with the
 * logarithm of its time, which says how long it needs for the loss that several workers reach.
 */
public final class ScalingProcess {
  private static final int MEGABITS = 10_000;
  private static final List<Integer> WORKERS = List.of(4, 16);
  private static final double SHORTER = 0.5;

  private ScalingProcess() {}

  public static List<Result> measure(String seed)
      throws IOException, InvalidConfigException, SearchFailedException {
    SearchConfig demo = demo(seed, new ConfigSources().demo());
    ConfigSources half =
        new ConfigSources().demo().assignment("finals.budget=" + SHORTER * demo.finals().budget());
    SimulatedSearch shorter = SimulatedSearch.of(demo(seed, half), 1, MEGABITS);
    SimulatedSearch alone = SimulatedSearch.of(demo, 1, MEGABITS);
    double slope =
        Math.log(alone.seconds() / shorter.seconds()) / (alone.testLoss() - shorter.testLoss());
    List<Result> results =
        new ArrayList<>(
            List.of(
                row("1 worker with half the finals", seed, shorter, 1),
                row("1 worker", seed, alone, 1)));
    for (int workers : WORKERS) {
      SimulatedSearch search = SimulatedSearch.of(demo, workers, MEGABITS);
      double sameLoss = alone.seconds() * Math.exp(slope * (search.testLoss() - alone.testLoss()));
      results.add(row(workers + " workers", seed, search, sameLoss / search.seconds()));
    }
    return results;
  }

  /** The settings that {@code nas submit} gives to a cluster whose workers have one core each. */
  static SearchConfig demo(String seed, ConfigSources sources)
      throws InvalidConfigException, SearchFailedException {
    SearchConfig config =
        FittedDefaults.of(sources.assignment("run.seed=" + seed).resolve(), 2, line -> {})
            .settings();
    return config.onNode(config, "benchmark", 1);
  }

  private static Result row(String subject, String seed, SimulatedSearch search, double speedUp) {
    return Result.of("The demo on a simulated cluster", subject + ", seed " + seed)
        .with("seconds", search.seconds())
        .with("seconds of the finals", search.secondsOfFinals())
        .with("test perplexity", Math.exp(search.testLoss()))
        .with("speed-up to the same loss", speedUp);
  }
}
