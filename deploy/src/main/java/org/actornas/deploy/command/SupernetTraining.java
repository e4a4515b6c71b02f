package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.programs.supernet.SupernetResult;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.runs.LockFile;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.json.JsonText;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.local.LocalTraining;
import org.actornas.search.text.Printable;

/** The terminal's side of {@code nas train} for an architecture of a user's supernet. */
record SupernetTraining(PrintStream out, PrintStream err, boolean json, boolean quiet) {

  /**
   * Whether an argument means choices. A supernet's configuration can train a recurrent cell too.
   *
   * @param given a run, a file or a text
   */
  static boolean appliesTo(SearchConfig settings, String given) {
    return settings.evaluation().kind().reads(ProblemKind.Keys.SUPERNET)
        && !GivenArchitecture.isCell(given);
  }

  /** Whether a folder has a search or a training run of a supernet. */
  static boolean hasRun(Path folder) throws CommandException {
    // the architecture comes first, because the result of a cell needs no valid configuration
    return !GivenArchitecture.isCell(folder.toString())
        && appliesTo(GivenRun.settings(folder), folder.toString());
  }

  /** Trains to the end, or until a signal arrives. */
  void train(LocalTraining training, Interruption interruption)
      throws SearchFailedException, CommandException {
    Path folder = training.folder();
    Thread thread = Thread.currentThread();
    interruption.onInterrupt(cause -> thread.interrupt());
    try {
      if (result(folder).isPresent()) {
        err.println(
            Diagnostic.note(
                    "already-trained",
                    "the architecture is already trained, so this command only shows the result. To train it again, pass other --minibatches, or another --seed or --run-id.")
                .line());
      } else {
        if (!quiet) {
          err.printf(
              Locale.ROOT, "training for %,d minibatches in %s%n", training.minibatches(), folder);
        }
        Objective main = training.config().problem().objectives().main();
        training.run((work, report) -> print(work, report, main));
      }
      if (json) {
        out.println(JsonText.write(result(folder).orElseThrow()));
      } else {
        lines(folder).forEach(out::println);
      }
    } catch (CancellationException | IOException | UncheckedIOException e) {
      if (interruption.cause().isEmpty()) {
        throw new CommandException(
            ExitCode.SEARCH_FAILED, "the training failed: " + e.getMessage(), e);
      }
      (json ? err : out)
          .printf("stopped; %s continues%n", SuggestedCommand.of("resume", folder.toString()));
    } finally {
      var _ = Thread.interrupted();
      out.flush();
    }
  }

  private void print(Work.TrainModel work, Report report, Objective main) {
    if (report.hasFailed()) {
      err.println(
          Diagnostic.warning(
                  "training-diverged",
                  "attempt %d has diverged: %s".formatted(work.restarts() + 1, report.failure()))
              .line());
    } else if (!quiet && work.until() < work.total()) {
      SupernetResult reached =
          new SupernetResult(work.until(), SupernetResult.numbers(report, main), report);
      out.println(
          json
              ? JsonText.write(reached)
              : String.format(Locale.ROOT, "minibatch %,d: %s", work.until(), reached.text()));
      out.flush();
    }
  }

  /** Describes a training run, finished or not. */
  static List<String> lines(Path run) throws CommandException {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("architecture", Printable.of(GivenArchitecture.source(run.toString()).strip())));
    Optional<SupernetResult> result = result(run);
    if (result.isPresent()) {
      rows.add(
          List.of("minibatches", String.format(Locale.ROOT, "%,d", result.get().minibatches())));
      rows.add(List.of("result", Printable.of(result.get().text())));
      rows.add(List.of("weights", RunFile.WINNER_WEIGHTS.in(run).toString()));
    } else {
      rows.add(List.of("state", LockFile.isLocked(run) ? "running" : "unfinished"));
      rows.add(List.of("to continue after a stop", SuggestedCommand.of("resume", run.toString())));
    }
    return TextTable.lines(rows);
  }

  private static Optional<SupernetResult> result(Path run) throws CommandException {
    try {
      return SupernetResult.read(run);
    } catch (IOException e) {
      throw new CommandException(ExitCode.UNREADABLE_RUN, e);
    }
  }
}
