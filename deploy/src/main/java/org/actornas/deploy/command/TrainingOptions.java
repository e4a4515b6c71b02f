package org.actornas.deploy.command;

import org.actornas.search.config.ConfigSources;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that configure a training run. */
final class TrainingOptions extends SourceOptions {
  @Option(names = "--epochs", paramLabel = "N", description = "Maximum number of training epochs.")
  private @Nullable String epochs;

  @Option(
      names = "--minibatches",
      paramLabel = "N",
      description =
          "Number of training steps for a supernet (default: as many as its chosen model had).")
  private @Nullable String minibatches;

  @Option(
      names = "--time",
      paramLabel = "TIME",
      description =
          "Most time for the training of a language model, such as 90s or 5m. The learning rate of AdamW falls to 0 by then.")
  private @Nullable String time;

  @Option(names = "--workers", paramLabel = "N", description = "Number of workers. Default: auto.")
  private @Nullable String workers;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers.")
  private @Nullable String seed;

  @Option(names = "--run-id", paramLabel = "NAME", description = "Name of the new run.")
  private @Nullable String id;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Folder of all runs (default with RUN: the folder that has RUN).")
  private @Nullable String directory;

  @Override
  ConfigSources over(ConfigSources sources) {
    super.over(sources);
    set(sources, "--epochs", "from-scratch.epochs", epochs);
    set(sources, "--minibatches", "finals.minibatches", minibatches);
    set(sources, "--time", "from-scratch.time-budget", time);
    set(sources, "--workers", "workers.count", workers);
    set(sources, "--seed", "run.seed", seed);
    set(sources, "--run-id", "run.id", id);
    set(sources, "--out", "run.directory", directory);
    return sources;
  }

  /** A training has no search space, so {@link LookupSetting} applies the option to its model. */
  @Override
  void addLookup(ConfigSources sources) {}

  /** Rejects a length without a unit, or in one that the training does not count. */
  void requireUnit(boolean isSupernet) throws CommandException {
    if (time != null && time.strip().matches("[\\d.]+")) {
      throw new CommandException(
          ExitCode.USAGE, "--time is %s. It needs a unit, as in 90s or 5m".formatted(time));
    }
    if (isSupernet && time != null) {
      throw new CommandException(
          ExitCode.USAGE, "--time is for a language model. A supernet takes --minibatches");
    }
    if ((isSupernet ? epochs : minibatches) != null) {
      throw new CommandException(
          ExitCode.USAGE,
          isSupernet
              ? "--epochs is for a language model. A supernet takes --minibatches"
              : "--minibatches is for a supernet. A language model takes --epochs");
    }
  }
}
