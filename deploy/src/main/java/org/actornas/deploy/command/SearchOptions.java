package org.actornas.deploy.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.StrategyReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that configure a search on one machine or a cluster. */
class SearchOptions extends SourceOptions {
  @Option(names = "--epochs", paramLabel = "N", description = "Number of epochs.")
  private @Nullable String epochs;

  @Mixin private BudgetOptions budget = new BudgetOptions();

  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers.")
  private @Nullable String seed;

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      description =
          "Strategy: enas-memory, enas, enas-multitask, evolution, differential-evolution,"
              + " predictor, progressive, pnas, nao, nao-lstm, darts, darts-mixture or random, or your own: FILE.py:NAME, MODULE:NAME or a Java class. Default: predictor for your own"
              + " program or a pretrained supernet, evolution for another supernet with several"
              + " objectives, else enas-memory.")
  private @Nullable String strategy;

  @Option(
      names = "--run-id",
      paramLabel = "NAME",
      description = "Name of the run and of its folder.")
  private @Nullable String id;

  @Option(
      names = "--warm-start",
      paramLabel = "RUN",
      description = "Begin with what this run has learned.")
  private @Nullable GivenRun warmStart;

  @Override
  ConfigSources over(ConfigSources sources) {
    super.over(sources);
    set(sources, "--epochs", "search.epochs", epochs);
    budget.given().forEach((name, value) -> set(sources, "--" + name, "budget." + name, value));
    set(sources, "--seed", "run.seed", seed);
    Optional<StrategyReference> own = Optional.ofNullable(strategy).flatMap(StrategyReference::of);
    if (own.isPresent()) {
      set(sources, "--strategy", "run.strategy", own.get().language().label());
      set(sources, "--strategy", "run.strategy-class", strategy);
    } else {
      set(sources, "--strategy", "run.strategy", strategy);
      if (strategy != null
          && !strategy.equals(StrategyName.JAVA.label())
          && !strategy.equals(StrategyName.PYTHON.label())) {
        sources.option("--strategy " + strategy, "run.strategy-class", "");
      }
    }
    set(sources, "--run-id", "run.id", id);
    if (warmStart != null) {
      Path earlier = warmStart.folder(path -> GivenRun.isRun(path) || Files.isRegularFile(path));
      set(sources, "--warm-start", "run.warm-start", earlier.toString());
    }
    return sources;
  }
}
