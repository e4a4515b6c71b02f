package org.actornas.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.Run;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.UnreadableRunException;

/** Finds the files that a trial has written. */
final class TrialFolder {
  private TrialFolder() {}

  /** Whether a path exists and has no link. Programs may put links to any place into a run. */
  static boolean isReal(Path path) {
    try {
      return path.toRealPath().equals(path);
    } catch (IOException e) {
      return false;
    }
  }

  /** Returns the real path of a trial's folder; empty if the trial has none. */
  static Optional<Path> of(Run run, long trial) throws IOException {
    return Optional.of(RunFile.evaluation(run.folder().toRealPath(), trial))
        .filter(folder -> isReal(folder) && Files.isDirectory(folder));
  }

  /** Explains why a trial has no folder. */
  static String whyMissing(Run run, long trial) throws UnreadableRunException {
    RunSnapshot record = run.read();
    if (!record.ranksAllTrials()) {
      return "the trials of %s share their weights, so they have no files or output of their own"
          .formatted(run.name());
    }
    Optional<Trial> ended =
        record.history().stream().filter(one -> one.step() == trial).findFirst();
    if (ended.isPresent()) {
      return "%s has no files of trial %d, which ran on the worker %s"
          .formatted(run.name(), trial, ended.get().origin().worker());
    }
    long last = record.history().stream().mapToLong(Trial::step).max().orElse(-1);
    return "%s has no trial %d. %s"
        .formatted(
            run.name(),
            trial,
            last < 0 ? "None has ended yet" : "Its trials so far are 0 to " + last);
  }
}
