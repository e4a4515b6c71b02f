package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.actornas.deploy.config.ConfigSources;
import org.actornas.deploy.config.ResolvedConfig;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.logging.LogOrigin;
import org.actornas.deploy.logging.RunLogging;
import org.actornas.deploy.run.FolderLock;
import org.actornas.deploy.run.FoundDevices;
import org.actornas.deploy.run.Preloading;
import org.actornas.deploy.run.RunDirectory;
import org.actornas.deploy.run.RunningSearch;
import org.actornas.deploy.run.SearchFailedException;
import org.actornas.deploy.run.SearchRequest;
import org.actornas.deploy.run.SearchRunner;
import org.actornas.deploy.terminal.LineScreen;
import org.actornas.deploy.terminal.LiveScreen;
import org.actornas.deploy.terminal.Screen;
import org.actornas.deploy.terminal.Style;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.Summary;
import org.actornas.deploy.terminal.Terminal;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.worker.corpus.Corpus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(description = "Run a whole search on this machine.")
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
          "epoch-finished",
          "evaluation-promoted",
          "evaluation-stopped",
          "result-poor",
          "search-failed",
          FAILED,
          UNEXPECTED);

  private final SearchRunner runner;
  private final PrintStream out;
  private final PrintStream err;

  @Mixin private ConfigOptions config = new ConfigOptions();

  @Option(
      names = "--resume",
      paramLabel = "RUN",
      description =
          "Continue the run in this folder with its own configuration. --epochs extends it.")
  private @Nullable Path resumed;

  @Option(
      names = "--json",
      description = "Write a JSON object for each epoch and one for the result to standard output.")
  private boolean json;

  @Option(names = "--quiet", description = "Write only warnings and the result.")
  private boolean quiet;

  @Option(
      names = IN_STUDY,
      hidden = true,
      description = "The search is part of a study, which continues by itself.")
  private boolean inStudy;

  RunCommand(SearchRunner runner, PrintStream out, PrintStream err) {
    this.runner = runner;
    this.out = out;
    this.err = err;
  }

  @Override
  public Integer call() throws Exception {
    try (Preloading libraries = new Preloading()) {
      return resumed == null ? begin(libraries) : resume(resumed, libraries);
    }
  }

  private int begin(Preloading libraries) throws Exception {
    ResolvedConfig resolved = CorpusChecks.resolve(config.sources());
    long started = System.nanoTime();
    Optional<Corpus> corpus = SearchChecks.ofNew(resolved.settings(), devices(libraries));
    Prepared prepared = new Prepared(resolved, false, corpus, started);
    RunDirectory run = RunDirectory.create(resolved, resolved.settings().run().strategy().label());
    try (FolderLock lock = FolderLock.take(run.path())) {
      return run(run, prepared);
    } catch (SearchFailedException e) {
      if (e.reason() != SearchFailedException.Reason.SEARCH) {
        run.discard(); // the search has not started
      }
      throw e;
    }
  }

  /** Continues a run with the configuration that it was started with. */
  private int resume(Path directory, Preloading libraries) throws Exception {
    RunDirectory run = RunDirectory.existing(directory);
    if (config.changeMoreThanEpochs()) {
      throw new CommandException(
          ExitCode.USAGE,
          "--resume takes no other configuration than --epochs: the run continues with its own, "
              + RunDirectory.config(run.path()));
    }
    try (FolderLock lock = FolderLock.take(run.path())) {
      Path file = RunDirectory.config(run.path());
      ResolvedConfig resolved = CorpusChecks.resolve(config.over(new ConfigSources().run(file)));
      run.requireUnfinished(resolved.settings().search().epochs());
      long started = System.nanoTime();
      Optional<Corpus> corpus = SearchChecks.ofResumed(resolved.settings(), devices(libraries));
      return run(run, new Prepared(resolved, config.hasEpochs(), corpus, started));
    }
  }

  /**
   * A search that can start.
   *
   * @param isChanged whether {@code --epochs} replaces the number of epochs in the run's
   *     config.conf
   * @param started the value of {@link System#nanoTime} when the preparation of the search began
   */
  private record Prepared(
      ResolvedConfig config, boolean isChanged, Optional<Corpus> corpus, long started) {}

  private static SearchChecks.DeviceCheck devices(Preloading libraries) {
    return settings -> {
      libraries.await();
      FoundDevices.require(settings);
    };
  }

  private int run(RunDirectory run, Prepared prepared)
      throws SearchFailedException, InterruptedException, CommandException {
    prepared.config().notes().forEach(err::println);
    ResolvedConfig resolved = prepared.config();
    TerminalProbe probe = TerminalProbe.ofThisProcess();
    Style style = probe.style();
    // resources close in reverse order, so the log is flushed before the screen closes
    try (Screen screen = screen(probe, style);
        Interruption interruption = Interruption.listen(() -> screen.log(STOPPING));
        RunLogging logging =
            RunLogging.open(
                logSettings(resolved.settings().log()),
                run.path(),
                new LogOrigin("local", "local", run.id()),
                style,
                SHOWN_ELSEWHERE,
                screen::log)) {
      search(run, prepared, interruption, screen, logging);
      return interruption.exitCode();
    }
  }

  private void search(
      RunDirectory run,
      Prepared prepared,
      Interruption interruption,
      Screen screen,
      RunLogging logging)
      throws SearchFailedException, InterruptedException, CommandException {
    Logger log =
        LoggerFactory.getLogger(RunCommand.class); // a static logger would slow down --help
    ResolvedConfig resolved = prepared.config();
    SearchRequest request =
        new SearchRequest(
            run,
            resolved.settings(),
            prepared.corpus(),
            prepared.started(),
            resolved.akka(),
            screen);
    try {
      RunningSearch search = runner.start(request);
      if (prepared.isChanged()) {
        run.write(resolved); // written only after the search has resumed successfully
      }
      if (!quiet) {
        screen.log("run " + run.id() + " in " + run.path());
        if (!inStudy) {
          screen.log(
              "watch it in a browser: "
                  + SuggestedCommand.of("web", String.valueOf(run.path().getParent())));
        }
      }
      interruption.onInterrupt(cause -> search.stop(cause.name()));
      Summary summary = search.await();
      screen.summary(summary);
      if (!inStudy) {
        screen.nextSteps(summary);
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

  private SearchConfig.Log logSettings(SearchConfig.Log log) {
    return quiet && log.console().toInt() < Level.WARN.toInt()
        ? new SearchConfig.Log(Level.WARN, log.file(), log.maxFileSize(), log.maxFiles())
        : log;
  }

  private Screen screen(TerminalProbe probe, Style style) {
    if (json) {
      return new LineScreen(out, err, LineScreen.Form.JSON, !quiet);
    }
    return quiet || !probe.live()
        ? new LineScreen(out, err, LineScreen.Form.TABLE, !quiet)
        : new LiveScreen(new Terminal(out), style, probe::width);
  }
}
