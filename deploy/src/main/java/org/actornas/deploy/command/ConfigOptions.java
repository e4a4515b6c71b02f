package org.actornas.deploy.command;

import org.actornas.search.config.ConfigSources;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that configure a search on this machine. */
final class ConfigOptions extends SearchOptions {
  @Option(
      names = "--workers",
      paramLabel = "N",
      description =
          "Number of workers in this process. Shared training depends on it. Default: auto.")
  private @Nullable String workers;

  @Option(names = "--out", paramLabel = "DIR", description = "Folder of all runs.")
  private @Nullable String directory;

  @Override
  ConfigSources over(ConfigSources sources) {
    super.over(sources);
    set(sources, "--workers", "workers.count", workers);
    set(sources, "--out", "run.directory", directory);
    return sources;
  }
}
