package org.actornas.search.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.runs.RunsFolder;
import org.actornas.search.migration.StoredConfig;

/** Opens runs with the reader of their config.conf. */
public final class Runs implements Plan.Reader {
  public static final Plan.Reader PLANS = new Runs();

  private Runs() {}

  /** The run in a folder. */
  public static Run at(Path folder) {
    return new Run(folder, PLANS);
  }

  /** All runs below a folder. */
  public static RunsFolder below(Path folder) {
    return new RunsFolder(folder, PLANS);
  }

  @Override
  public Plan read(Path config) throws IOException {
    try {
      return new ConfigSources().run(config).resolve().settings().plan();
    } catch (InvalidConfigException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Looks at one line, because checking a whole configuration would slow a list of many runs. */
  @Override
  public Objectives objectives(Path config) throws IOException {
    Optional<Objectives> known = StoredConfig.objectives(Files.readString(config));
    return known.isPresent() ? known.get() : Plan.Reader.super.objectives(config);
  }
}
