package org.actornas.deploy.command;

import org.actornas.search.config.ConfigSources;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that configure a training run. */
final class TrainingOptions extends SourceOptions {
  @Option(names = "--epochs", paramLabel = "N", description = "Maximum number of training epochs.")
  private @Nullable String epochs;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of all random numbers.")
  private @Nullable String seed;

  @Option(
      names = "--run-id",
      paramLabel = "NAME",
      description = "Name of the new folder with --architecture.")
  private @Nullable String id;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Folder of all runs, for a new folder with --architecture.")
  private @Nullable String directory;

  @Override
  ConfigSources over(ConfigSources sources) {
    super.over(sources);
    set(sources, "--epochs", "from-scratch.epochs", epochs);
    set(sources, "--seed", "run.seed", seed);
    set(sources, "--run-id", "run.id", id);
    set(sources, "--out", "run.directory", directory);
    return sources;
  }
}
