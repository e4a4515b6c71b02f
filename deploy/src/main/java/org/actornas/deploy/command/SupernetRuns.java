package org.actornas.deploy.command;

import java.nio.file.Path;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.Run;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ProblemKind;

/** Keeps the commands for language models away from the model of a user's supernet. */
final class SupernetRuns {
  private SupernetRuns() {}

  /** Throws if a folder is the run of a supernet. */
  static void reject(Path run) throws CommandException {
    if (!Run.isTraining(run) && hasSupernet(run)) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "%s searched your own supernet, but this command needs a recurrent cell. The finals write the winner's weights.safetensors into %s. Load it in your own program. For new, longer finals, resume with one more epoch and a higher finals.minibatches."
              .formatted(run, RunFile.BEST.in(run)));
    }
  }

  private static boolean hasSupernet(Path run) {
    try {
      return new ConfigSources()
          .run(RunFile.CONFIG.in(run))
          .resolve()
          .settings()
          .evaluation()
          .kind()
          .reads(ProblemKind.Keys.SUPERNET);
    } catch (InvalidConfigException e) {
      return false; // the command reports this if it needs the configuration
    }
  }
}
