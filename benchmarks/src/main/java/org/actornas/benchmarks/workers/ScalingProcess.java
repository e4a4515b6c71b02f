package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;

/**
 * Measures how much sooner the demo, without its yardstick, reaches a test loss with more workers,
 * on a simulated cluster with 10 Gbit/s. One worker also runs with shorter finals. Its loss is
 * taken to fall with the logarithm of its time, which says how long it needs for the loss that
 * several workers reach. It has the better of two sizes of the minibatch.
 */
public final class ScalingProcess {
  private static final int MEGABITS = 10_000;
  private static final List<Integer> WORKERS = List.of(4, 16);
  private static final double SHORTER = 0.5;
  private static final double RATE_OF_DOUBLE = 1.3;

  private ScalingProcess() {}

  public static List<Result> measure(String seed)
      throws IOException, InvalidConfigException, SearchFailedException {
    ResolvedConfig fitted =
        fitted(seed, new ConfigSources().demo().assignment("finals.yardstick=none"));
    SearchConfig demo = onNode(fitted);
    // The model keeps its sizes, which would otherwise follow from the budget.
    ConfigSources half =
        new ConfigSources()
            .text(fitted.searchText(), "the demo")
            .assignment("finals.budget=" + SHORTER * demo.finals().budget());
    SimulatedSearch shorter = SimulatedSearch.of(onNode(half.resolve()), 1, MEGABITS);
    SimulatedSearch alone = SimulatedSearch.of(demo, 1, MEGABITS);
    double slope =
        Math.log(alone.seconds() / shorter.seconds()) / (alone.testLoss() - shorter.testLoss());
    List<Result> results =
        new ArrayList<>(
            List.of(
                row("1 worker with half the finals", seed, shorter, 1),
                row("1 worker", seed, alone, 1)));
    ConfigSources doubled =
        new ConfigSources()
            .text(fitted.searchText(), "the demo")
            .assignment("from-scratch.batch-size=" + 2 * demo.scratch().sizes().batch())
            .assignment(
                "from-scratch.adamw.learning-rate="
                    + RATE_OF_DOUBLE * demo.scratch().descent().learningRate())
            .assignment("search.shared-minibatches=" + demo.search().shared().minibatches() / 2);
    SimulatedSearch larger = SimulatedSearch.of(onNode(doubled.resolve()), 1, MEGABITS);
    results.add(row("1 worker with twice the minibatch", seed, larger, 1));
    for (int workers : WORKERS) {
      SimulatedSearch search = SimulatedSearch.of(demo, workers, MEGABITS);
      double sameLoss =
          Stream.of(alone, larger)
              .mapToDouble(
                  one -> one.seconds() * Math.exp(slope * (search.testLoss() - one.testLoss())))
              .min()
              .orElseThrow();
      results.add(row(workers + " workers", seed, search, sameLoss / search.seconds()));
    }
    return results;
  }

  /** The settings that {@code nas submit} gives to a cluster whose workers have one core each. */
  static ResolvedConfig fitted(String seed, ConfigSources sources)
      throws InvalidConfigException, SearchFailedException {
    return FittedDefaults.of(sources.assignment("run.seed=" + seed).resolve(), 2, line -> {});
  }

  static SearchConfig onNode(ResolvedConfig config) {
    return config.settings().onNode(config.settings(), "benchmark", 1);
  }

  private static Result row(String subject, String seed, SimulatedSearch search, double speedUp) {
    return Result.of("The demo on a simulated cluster", subject + ", seed " + seed)
        .with("seconds", search.seconds())
        .with("seconds of the finals", search.secondsOfFinals())
        .with("test perplexity", Math.exp(search.testLoss()))
        .with("speed-up to the same loss", speedUp);
  }
}
