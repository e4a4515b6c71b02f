package org.actornas.benchmarks.steps;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.benchmarks.harness.SequentialSearch;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.Summary;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.ProgressListener;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.SearchRequest;
import org.actornas.search.local.LocalSearch;
import org.actornas.search.logging.LogOrigin;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.problem.SearchParts;
import org.actornas.search.text.Style;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the overhead of the actors. It runs the same search with actors and as a plain loop. */
public final class ActorsProcess {
  private static final Logger LOG = LoggerFactory.getLogger(ActorsProcess.class);
  private static final int EPOCHS = 2;

  private ActorsProcess() {}

  public static List<Result> measure(int rounds) throws Exception {
    SearchConfig config =
        ProductSettings.preset("demo")
            .with("search.shared-minibatches", 300)
            .plain()
            .with("search.epochs", EPOCHS)
            .with("search.final-samples", 10)
            .with("memory-buffer.first-epoch", 1)
            .with("memory-buffer.reconstruct-from-epoch", 2)
            .resolve();
    SearchParts parts = ProductSettings.parts(config);
    Timed loop =
        new Timed("a plain loop", () -> Rounds.seconds(() -> new SequentialSearch(parts).run()));
    Timed search = new Timed("demo search of %d epochs".formatted(EPOCHS), () -> search(config));
    // warm up the JVM and TensorFlow
    Rounds.time(1, List.of(loop, search));
    return Rounds.compare(rounds, loop, search);
  }

  /**
   * Runs a search with the production code. Returns the elapsed seconds, excluding the preparation
   * phase.
   */
  public static double search(SearchConfig config) throws Exception {
    Summary summary;
    // logging stays on, because it is part of the overhead being measured
    try (TemporaryFolder folder = TemporaryFolder.create();
        RunLogging logging =
            RunLogging.open(
                config.log(),
                folder.path(),
                new LogOrigin("local", "local", "benchmark"),
                Style.PLAIN,
                Set.of(),
                line -> {})) {
      LOG.debug("logs to {}", logging.file());
      summary =
          new LocalSearch()
              .start(
                  new SearchRequest(
                      new RunDirectory("benchmark", folder.path()),
                      config,
                      LifeCycle.load(config),
                      System.nanoTime(),
                      ConfigFactory.empty(),
                      new Unwatched()))
              .await();
    }
    return summary.cost().phases().entrySet().stream()
            .filter(phase -> phase.getKey() != ShownPhase.PREPARING)
            .map(Map.Entry::getValue)
            .mapToLong(Duration::toNanos)
            .sum()
        / 1e9;
  }

  private static final class Unwatched implements ProgressListener {
    @Override
    public void progress(Progress now) {}

    @Override
    public void epochFinished(Progress end) {}
  }
}
