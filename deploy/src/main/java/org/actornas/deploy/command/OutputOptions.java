package org.actornas.deploy.command;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.actornas.deploy.terminal.BriefScreen;
import org.actornas.deploy.terminal.LoggedDiagnostics;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.programs.process.AttemptOutput;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.Summary;
import org.actornas.search.config.SearchConfig;
import org.slf4j.event.Level;
import picocli.CommandLine.Option;

/** Says how much a command prints while it searches or trains on this machine. */
final class OutputOptions {
  /** The warnings that a caller cannot read from the run's files. */
  private static final Set<String> UNSTORED = Set.of("run-unreadable");

  @Option(names = "--quiet", description = "Write only warnings and the result.")
  private boolean quiet;

  @Option(
      names = "--verbose",
      description = "Also write the log, a row for each epoch, and all details of the result.")
  private boolean verbose;

  boolean isQuiet() {
    return quiet;
  }

  /** Whether the user asks for the log, by the option or by its level. */
  boolean isVerbose(SearchConfig.Log log) {
    return verbose || log.console().toInt() < Level.INFO.toInt();
  }

  /**
   * Returns the settings of the log, with the lowest level whose lines the console shows as they
   * are.
   */
  SearchConfig.Log log(SearchConfig.Log given, boolean showsLog) {
    Level least = showsLog ? (quiet ? Level.WARN : Level.TRACE) : Level.ERROR;
    return given.console().toInt() >= least.toInt()
        ? given
        : new SearchConfig.Log(least, given.file(), given.maxFileSize(), given.maxFiles());
  }

  /**
   * Returns the sentences for the events that the user wants to see, and that {@link #log} hides.
   */
  LoggedDiagnostics diagnostics(SearchConfig.Log given, boolean showsLog, Consumer<String> sink) {
    int wanted = log(given, true).console().toInt();
    int raw = log(given, showsLog).console().toInt();
    return new LoggedDiagnostics(
        one -> {
          int level = (one.isWarning() ? Level.WARN : Level.INFO).toInt();
          return Optional.of(one)
              .filter(any -> level >= wanted && level < raw)
              .flatMap(OutputOptions::unlessRaised);
        },
        sink);
  }

  /** A program that starts nas prints its own lines of progress. */
  BriefScreen.Display display(TerminalProbe probe) {
    if (quiet) {
      return BriefScreen.Display.NONE;
    }
    return probe.live()
        ? BriefScreen.Display.LIVE
        : isForProgram() ? BriefScreen.Display.NONE : BriefScreen.Display.LINES;
  }

  private static boolean isForProgram() {
    return Failures.reasonFile().isPresent();
  }

  private static boolean callerWarns() {
    return "1".equals(System.getenv("NAS_CALLER_WARNS"));
  }

  /**
   * Leaves a logged warning to a caller that raises it. A failed trial gets a note, unless the
   * caller has printed its traceback.
   */
  private static Optional<Diagnostic> unlessRaised(Diagnostic logged) {
    if (!logged.isWarning() || !callerWarns()) {
      return Optional.of(logged);
    }
    return logged.code().equals(LogEvent.EVALUATION_FAILED.label())
            && !logged.text().contains(AttemptOutput.RAISED)
        ? Optional.of(Diagnostic.note(logged.code(), logged.text()))
        : Optional.empty();
  }

  /** Leaves the warnings out of a finished result if the calling program shows them itself. */
  static Summary forCaller(Summary summary) {
    if (!summary.run().complete() || !callerWarns()) {
      return summary;
    }
    return summary.with(
        summary.diagnostics().stream()
            .filter(one -> !one.isWarning() || UNSTORED.contains(one.code()))
            .toList());
  }
}
