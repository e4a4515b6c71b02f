package org.actornas.deploy.command;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.BriefScreen;
import org.actornas.deploy.terminal.FinalsLines;
import org.actornas.deploy.terminal.LineScreen;
import org.actornas.deploy.terminal.LiveScreen;
import org.actornas.deploy.terminal.LoggedDiagnostics;
import org.actornas.deploy.terminal.Screen;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.Terminal;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.Summary;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.json.JsonText;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.RecipeLines;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.LocalRun;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.lifecycle.RunInputs;
import org.actornas.search.lifecycle.RunningSearch;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.logging.LogOrigin;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.problem.StartFolder;
import org.actornas.search.text.Style;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(description = "Search on this machine, and train the chosen model.")
final class RunCommand implements Callable<Integer> {
  static final String IN_STUDY = "--in-study";

  private static final String FAILED = "the search failed";
  private static final String UNEXPECTED = "unexpected error";
  private static final String STOPPING = "stopping ... (repeat to end at once)";

  /**
   * Events omitted from the console log, because the progress display or history.jsonl already has
   * the same information.
   */
  private static final Set<String> SHOWN_ELSEWHERE =
      Set.of(
          "buffer-updated",
          "epoch-finished",
          "evaluation-promoted",
          "evaluation-stopped",
          "result-poor",
          "search-failed",
          "search-planned",
          "search-progress",
          "worker-progress",
          FAILED,
          UNEXPECTED);

  private final SearchRunner runner;
  private final PrintStream out;
  private final PrintStream err;
  private List<Appender<ILoggingEvent>> observers = List.of();

  @Mixin(name = TextArgument.NAME)
  private TextArgument text = new TextArgument();

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Option(
      names = "--resume",
      paramLabel = "RUN",
      description = "Continue this search, as nas resume does.")
  private @Nullable GivenRun resumed;

  @Option(
      names = "--json",
      description = "Write a JSON object for each epoch and one for the result to standard output.")
  private boolean json;

  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = IN_STUDY,
      hidden = true,
      description = "The search is part of a study, which continues by itself.")
  private boolean inStudy;

  @Option(
      names = "--print-inputs",
      hidden = true,
      description = "Only write the hashes of the script and the named files as JSON.")
  private boolean printsInputs;

  @Option(
      names = "--trials-file",
      hidden = true,
      description = "At the end, write the output of nas show --json into this file.")
  private @Nullable Path trialsFile;

  RunCommand(SearchRunner runner, PrintStream out, PrintStream err) {
    this.runner = runner;
    this.out = out;
    this.err = err;
  }

  @Override
  public Integer call() throws Exception {
    text.rejectBeside(Optional.ofNullable(resumed).map(run -> "--resume " + run.text()));
    text.addTo(config);
    if (printsInputs) {
      SearchConfig settings = StartFolder.record(config.sourcesOfSearch()).resolve().settings();
      out.println(JsonText.write(RunInputs.of(settings).ofFiles()));
      return ExitCode.OK.code();
    }
    return resumed == null
        ? begin(config.sourcesOfSearch(), err::println)
        : resume(resumed.folder());
  }

  /** Runs a new search of a study, which prints the first lines. */
  int beginInStudy(ConfigSources sources, Consumer<String> lines) throws Exception {
    inStudy = true;
    return begin(sources, lines);
  }

  private int begin(ConfigSources sources, Consumer<String> lines) throws Exception {
    ResolvedConfig written = StartFolder.record(sources).resolve();
    Diagnostic.lines(written.notes(), output.isQuiet()).forEach(lines);
    ResolvedConfig resolved =
        CorpusChecks.here(
            CorpusChecks.fitted(written, first -> first.lines(output.isQuiet()).forEach(lines)));

    List<Diagnostic> notes = inStudy ? List.of() : SettingNotes.of(written);
    LocalRun run = LifeCycle.create(resolved, LifeCycle::load);
    try (run) {
      return run(run, notes);
    } catch (SearchFailedException e) {
      if (e.reason() != SearchFailedException.Reason.SEARCH) {
        run.abandon();
      }
      throw e;
    }
  }

  /** Runs what another command has created, with that command's options for the output. */
  int runCreated(
      LocalRun created,
      boolean asJson,
      OutputOptions options,
      List<Appender<ILoggingEvent>> logReaders)
      throws Exception {
    observers = logReaders;
    json = asJson;
    output = options;
    try (created) {
      return run(created, SettingNotes.ofDevices(created.config()));
    }
  }

  /** Continues a run with the configuration that it was started with. */
  private int resume(Path directory) throws Exception {
    RunDirectory run = RunDirectory.existing(directory);
    if (Files.notExists(RunFile.HISTORY.in(directory)) && GivenRun.hasSearches(directory)) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is a study. To continue it, run %s"
              .formatted(directory, StudyCommand.continuing(directory, List.of())));
    }
    if (config.hasPreset()) {
      throw LifeCycle.fixedSetting("--preset cannot be used", run);
    }
    CopiedRun.ofThisUser()
        .requireConsent(directory, config.resuming(RunFile.CONFIG.in(run.path())).resolve());
    try (LocalRun amended =
        LifeCycle.amend(
            run,
            config::resuming,
            note -> Diagnostic.lines(List.of(note), output.isQuiet()).forEach(err::println),
            LifeCycle::load)) {
      if (!output.isQuiet() && !inStudy) {
        RecipeLines.ofSearch(amended.config().settings()).forEach(err::println);
      }
      return run(amended, inStudy ? List.of() : SettingNotes.ofDevices(amended.config()));
    }
  }

  private int run(LocalRun prepared, List<Diagnostic> notes)
      throws SearchFailedException, InterruptedException, CommandException {
    RunDirectory run = prepared.directory();
    ResolvedConfig resolved = prepared.config();
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    Style style = probe.style();
    boolean showsLog = json || output.isVerbose(resolved.settings().log());
    SearchConfig.Log log = output.log(resolved.settings().log(), showsLog);
    boolean inWords = !json && log.console() == Level.INFO;
    Set<String> omitted = new HashSet<>(SHOWN_ELSEWHERE);
    if (inWords) {
      omitted.addAll(FinalsLines.EVENTS);
    }
    // resources close in reverse order, so the log is flushed before the screen closes
    try (Screen screen = showsLog ? fullScreen(probe, style) : briefScreen(probe);
        Interruption interruption = Interruption.listen(() -> screen.log(STOPPING));
        RunLogging logging =
            RunLogging.open(
                log,
                run.path(),
                new LogOrigin("local", "local", run.id()),
                style,
                omitted,
                screen::log)) {
      if (inWords) {
        logging.observe(new FinalsLines(resolved.settings().problem(), screen::log));
      }
      LoggedDiagnostics said = output.diagnostics(resolved.settings().log(), showsLog, screen::log);
      logging.observe(said);
      observers.forEach(logging::observe);
      notes.forEach(SettingNotes::log);
      search(prepared, interruption, screen, logging, said);
      return interruption.exitCode();
    }
  }

  private static boolean compiles(SearchConfig config) {
    return config.text().isPresent()
        && config.tensorFlowDevices().stream()
            .anyMatch(device -> config.session(device).compiles());
  }

  private void search(
      LocalRun prepared,
      Interruption interruption,
      Screen screen,
      RunLogging logging,
      LoggedDiagnostics said)
      throws SearchFailedException, InterruptedException, CommandException {
    Logger log =
        LoggerFactory.getLogger(RunCommand.class); // a static logger would slow down --help
    RunDirectory run = prepared.directory();
    try {
      RunningSearch search =
          prepared.start(runner, prepared.config().akka(), screen, Optional.empty());
      if (!output.isQuiet()) {
        screen.log("run " + run.id() + " in " + run.path());
        if (!inStudy) {
          screen.log(
              "watch it in a browser: "
                  + SuggestedCommand.of("web", String.valueOf(run.path().getParent())));
        }
        if (compiles(prepared.config().settings())) {
          screen.log("each new kind of step waits for the compiler, for up to a minute");
        }
      }
      interruption.onInterrupt(cause -> search.stop(cause.name()));
      Summary summary = search.await();
      Summary shown = json ? summary : OutputOptions.forCaller(summary);
      // A result in a file of its own keeps all its warnings.
      screen.summary(TerminalProbe.mergesStreams() ? said.withoutShown(shown) : shown);
      if (trialsFile != null && interruption.exitCode() == 0) {
        writeTrials(run.path(), trialsFile);
      }
      if (!inStudy) {
        screen.nextSteps(summary);
        MissedConstraints.reject(summary);
      }
    } catch (SearchFailedException e) {
      if (e.getCause() != null) {
        log.error(FAILED, e); // the user sees only the message
      }
      throw e;
    } catch (IOException | RuntimeException e) {
      log.error(UNEXPECTED, e);
      throw new CommandException(
          ExitCode.UNEXPECTED, Failures.unexpected(e) + "; details in " + logging.file(), e);
    }
  }

  private static void writeTrials(Path run, Path file) throws IOException {
    try {
      Files.writeString(file, ShowCommand.trials(run, run));
    } catch (UnreadableRunException | InvalidConfigException _) {
      // the search has succeeded. Without the file, the caller asks nas show, which names the cause
    }
  }

  private Screen briefScreen(TerminalProbe probe) {
    return new BriefScreen(out, err, output.display(probe), probe::resultStyle);
  }

  private Screen fullScreen(TerminalProbe probe, Style style) {
    if (json) {
      return new LineScreen(out, err, LineScreen.Form.JSON, !output.isQuiet());
    }
    return output.isQuiet() || !probe.live()
        ? new LineScreen(out, err, LineScreen.Form.TABLE, !output.isQuiet())
        : new LiveScreen(new Terminal(out), style, probe::width);
  }
}
