package org.actornas.programs;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.trial.Scoring;

/** Opens programs for tests. */
public final class Programs {
  private Programs() {}

  /** Finds a program that reads its choices itself, and prints a reward or a loss. */
  public static Program of(
      ProgramSettings settings, Path folder, Map<String, String> environment, Runnable progress) {
    return new Program(
        new Supervisor(settings, environment, progress), List.of(), Scoring.DEFAULT, folder);
  }
}
