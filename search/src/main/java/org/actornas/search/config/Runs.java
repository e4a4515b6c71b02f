package org.actornas.search.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.Plan;
import org.actornas.runs.Run;
import org.actornas.runs.RunsFolder;

/** Opens runs with the reader of their config.conf. */
public final class Runs implements Plan.Reader {
  public static final Plan.Reader PLANS = new Runs();

  /** The line of {@code evaluation.kind}, as the versions before the saved objectives wrote it. */
  private static final Pattern KIND =
      Pattern.compile("(?m)^    kind = \"(shared|scratch|command|java)\"$");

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
    Matcher kind = KIND.matcher(Files.readString(config));
    if (!kind.find()) {
      return Plan.Reader.super.objectives(config);
    }
    return kind.group(1).equals("shared") ? Objectives.PERPLEXITY : Objectives.REWARD;
  }
}
