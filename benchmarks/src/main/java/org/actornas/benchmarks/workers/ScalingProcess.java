package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.harness.Result;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;

/**
 * Measures how much sooner the demo, without its yardstick, reaches a test loss with more workers,
 * on a simulated cluster with 10 Gbit/s. One worker also runs with longer finals. Its loss is taken
 * to fall with the logarithm of its time, which says how long it needs for the loss that several
 * workers reach.
 *
 * <p>One worker has the better of two sizes of the minibatch. The larger one has a higher learning
 * rate, which is not tuned. The longer finals have only the larger one.
 */
public final class ScalingProcess {
  static final int MEGABITS = 10_000;
  private static final List<Integer> WORKERS = List.of(4, 16);
  private static final double LONGER = 2.5;
  private static final double WARM_UP = 0.02;
  private static final int LARGER = 4;
  private static final double RATE_OF_LARGER = 0.01;

  private ScalingProcess() {}

  public static List<Result> measure(String seed)
      throws IOException, InvalidConfigException, SearchFailedException {
    ResolvedConfig fitted =
        fitted(seed, new ConfigSources().demo().assignment("finals.yardstick=none"));
    SearchConfig demo = onNode(fitted);
    var _ = SimulatedSearch.of(withLargerMinibatch(fitted, WARM_UP), 1, MEGABITS);
    SimulatedSearch longer = SimulatedSearch.of(withLargerMinibatch(fitted, LONGER), 1, MEGABITS);
    SimulatedSearch larger = SimulatedSearch.of(withLargerMinibatch(fitted, 1), 1, MEGABITS);
    SimulatedSearch alone = SimulatedSearch.of(demo, 1, MEGABITS);
    List<Result> results =
        new ArrayList<>(
            List.of(
                row("1 worker", seed, alone, 1),
                row("1 worker with four times the minibatch", seed, larger, 1),
                row("the same with longer finals", seed, longer, 1)));
    for (int workers : WORKERS) {
      SimulatedSearch search = SimulatedSearch.of(demo, workers, MEGABITS);
      double sameLoss =
          Math.min(
              secondsTo(search.testLoss(), alone, longer),
              secondsTo(search.testLoss(), larger, longer));
      results.add(row(workers + " workers", seed, search, sameLoss / search.seconds()));
    }
    return results;
  }

  /** The model keeps its sizes, which would otherwise follow from the budget. */
  private static SearchConfig withLargerMinibatch(ResolvedConfig fitted, double ofFinals)
      throws InvalidConfigException {
    SearchConfig demo = fitted.settings();
    return onNode(
        new ConfigSources()
            .text(fitted.searchText(), "the demo")
            .assignment("finals.budget=" + ofFinals * demo.finals().budget())
            .assignment("from-scratch.batch-size=" + LARGER * demo.training().sizes().batch())
            .assignment("from-scratch.adamw.learning-rate=" + RATE_OF_LARGER)
            .assignment(
                "search.shared-minibatches=" + demo.search().shared().minibatches() / LARGER)
            .resolve());
  }

  private static double secondsTo(double loss, SimulatedSearch shorter, SimulatedSearch longer) {
    double way = (shorter.testLoss() - loss) / (shorter.testLoss() - longer.testLoss());
    return shorter.seconds() * Math.pow(longer.seconds() / shorter.seconds(), way);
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
