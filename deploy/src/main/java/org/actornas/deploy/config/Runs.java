package org.actornas.deploy.config;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.deploy.folder.Plan;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunsFolder;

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
}
