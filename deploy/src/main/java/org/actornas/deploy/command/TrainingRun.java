package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.deploy.terminal.TrainingSummary;
import org.actornas.recurrent.TrainedResult;
import org.actornas.recurrent.scratch.export.TrainingResult;
import org.actornas.runs.RunState;

/** Reads what {@code nas train} has written to a folder. */
final class TrainingRun {
  private TrainingRun() {}

  /** Returns the result; empty if no training has finished in the folder. */
  static Optional<TrainingSummary> summary(Path run) throws CommandException {
    Optional<TrainingResult> result;
    try {
      RunStorage.requireOnlyFiles(run);
      result = TrainedResult.whole(run);
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, String.valueOf(e.getMessage()), e);
    }
    if (result.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new TrainingSummary(
            GivenArchitecture.best(run).architecture(), result.get(), Optional.empty(), run));
  }

  /** Describes a training run, finished or not. */
  static List<String> lines(Path run, TerminalProbe probe) throws CommandException {
    Optional<TrainingSummary> summary = summary(run);
    if (summary.isPresent()) {
      return summary.get().lines(probe);
    }
    boolean running = RunState.isLocked(run);
    return TextTable.lines(
        List.of(
            List.of("state", running ? "running" : "unfinished"),
            List.of("training from scratch", GivenArchitecture.best(run).architecture().toString()),
            List.of("its epochs", SuggestedCommand.of("logs", run.toString())),
            List.of(
                running ? "to continue after a stop" : "to continue",
                SuggestedCommand.of("train", "--run", run.toString()))));
  }
}
