package org.actornas.deploy.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.Run;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.logging.ConsoleLine;
import org.actornas.search.logging.RecordedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

@Command(description = "Show the newest lines of a log, or the output of a trial.")
final class LogsCommand implements Callable<Integer> {
  private static final int INTERVAL_MS = 500;

  /** The polls in which the lines of other nodes catch up. */
  private static final int DELAY = 2;

  /** The logs of the nodes that have the default {@code cluster.directory}. */
  private static final Path NODE_LOGS = RunFile.LOGS.in(Path.of("cluster"));

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description =
          "Name or folder of a run, or cluster.directory of a node (default: the latest run).")
  private GivenRun run = GivenRun.NONE;

  @Option(
      names = {"-f", "--follow"},
      description = "Show new lines until Ctrl-C.")
  private boolean follow;

  @Option(
      names = {"-n", "--lines"},
      paramLabel = "N",
      defaultValue = "50",
      description = "How many lines to show at first (${DEFAULT-VALUE}).")
  private int lines;

  @Option(names = "--event", paramLabel = "NAME", description = "Show only this event.")
  private String event = "";

  @Option(names = "--worker", paramLabel = "NAME", description = "Show only lines of this worker.")
  private String worker = "";

  @Option(
      names = "--level",
      paramLabel = "LEVEL",
      defaultValue = "info",
      description = "Lowest level: error, warn, info (the default), debug or trace.")
  private Level level = Level.INFO;

  @Option(
      names = "--trial",
      paramLabel = "N",
      description =
          "Show the stdout and stderr of this trial instead: all lines, unless you give --lines.")
  private @Nullable Long trial;

  @Mixin private ClusterOptions cluster = new ClusterOptions();

  /** Whether the lines are those of one search on a cluster. */
  private boolean isOfOneSearch;

  /** Reads matching lines, as {@link RecordedLog#next} does. */
  @FunctionalInterface
  private interface Source {
    RecordedLog.Lines next(int limit, Instant after, String cursor)
        throws CommandException, IOException, InterruptedException;
  }

  @Override
  public Integer call() throws Exception {
    if (lines < 0) {
      throw new CommandException(
          ExitCode.USAGE, "--lines %d: expected at least 0".formatted(lines));
    }
    if (trial != null) {
      return showTrial(trial);
    }
    Source source =
        cluster.isOnCommandLine()
            ? ofCore(run.search(), true)
            : find(run.equals(GivenRun.NONE) ? new GivenRun(latest().toString()) : run);

    ConsoleLine form =
        new ConsoleLine(TerminalProbe.ofThisProcess().style(), ZoneId.systemDefault());
    CountDownLatch end = new CountDownLatch(1);
    try (Interruption interruption = Interruption.listen(() -> {})) {
      interruption.onInterrupt(cause -> end.countDown());
      RecordedLog.Lines first = source.next(Math.max(1, lines), Instant.MIN, "");
      int found = first.lines().size();
      if (first.gap()) {
        spec.commandLine()
            .getErr()
            .println(
                Diagnostic.note(
                        "log-incomplete",
                        "a core node sends at most %d lines at once".formatted(found))
                    .line());
      }
      print(first.lines().subList(Math.max(0, found - lines), found), form);
      if (follow) {
        follow(source, first, form, end);
      }
    }
    return ExitCode.OK.code();
  }

  private void follow(Source source, RecordedLog.Lines first, ConsoleLine form, CountDownLatch end)
      throws CommandException, IOException, InterruptedException {
    List<RecordedLog.Line> known = first.lines();
    if (!known.isEmpty()) {
      Instant last = known.get(known.size() - 1).time();
      known =
          source.next(Integer.MAX_VALUE, LogTail.since(last), "").lines().stream()
              .filter(line -> !line.time().isAfter(last))
              .toList();
    }
    LogTail tail = new LogTail(known, DELAY);
    String cursor = first.cursor();
    boolean answers = true;
    boolean hadGap = false;
    while (!end.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
      try {
        RecordedLog.Lines next = source.next(Integer.MAX_VALUE, tail.since(), cursor);
        if (next.gap() && !hadGap) {
          spec.commandLine()
              .getErr()
              .println(
                  Diagnostic.note(
                          "log-incomplete",
                          "some lines may be left out here. The log's files have them")
                      .line());
        }
        hadGap = next.gap();
        cursor = next.cursor();
        print(tail.next(next.lines()), form);
        answers = true;
      } catch (CommandException e) {
        tail.missed();
        print(tail.next(List.of()), form);
        if (answers) {
          spec.commandLine().getErr().println("waiting: " + e.getMessage());
        }
        answers = false;
      }
    }
  }

  private void print(List<RecordedLog.Line> found, ConsoleLine form) {
    PrintWriter console = spec.commandLine().getOut();
    found.forEach(line -> console.println(form.of(line.event(), isOfOneSearch)));
    console.flush();
  }

  private int showTrial(long number) throws Exception {
    ParseResult given = spec.commandLine().getParseResult();
    if (Stream.of("--event", "--worker", "--level").anyMatch(given::hasMatchedOption)) {
      throw new CommandException(
          ExitCode.USAGE, "--trial excludes --event, --worker and --level, which filter a log");
    }
    if (run.equals(GivenRun.NONE) && cluster.isOnCommandLine()) {
      throw new CommandException(ExitCode.USAGE, "--trial needs the name of a search");
    }
    GivenRun named = run.equals(GivenRun.NONE) ? new GivenRun(latest().toString()) : run;
    TrialPrinter printer =
        new TrialPrinter(
            cluster.isOnCommandLine() || (named.isSearchName() && !GivenRun.isRun(named.folder()))
                ? TrialPrinter.onCluster(cluster, named, number)
                : TrialPrinter.in(named.folder(), number),
            spec.commandLine().getOut());
    CountDownLatch end = new CountDownLatch(1);
    try (Interruption interruption = Interruption.listen(end::countDown)) {
      String missing =
          printer.printNew(given.hasMatchedOption("--lines") ? lines : Integer.MAX_VALUE);
      if (!missing.isEmpty()) {
        if (!follow) {
          throw new CommandException(ExitCode.UNREADABLE_RUN, missing);
        }
        spec.commandLine().getErr().println("waiting: " + missing);
      }
      while (follow && !end.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
        printer.printNew(Integer.MAX_VALUE);
      }
    } finally {
      printer.endLine();
    }
    return ExitCode.OK.code();
  }

  /** Prefers files to a core node, because they can be read while the cluster is down. */
  private Source find(GivenRun given) throws CommandException, IOException, InterruptedException {
    Path folder = given.folder(path -> hasLogs(path) || GivenRun.isRun(path));
    boolean isSubmitted = Run.isSubmitted(folder);
    if (isSubmitted
        && !cluster.isNamed()
        && RecordedLog.ofRun(folder, NODE_LOGS).nodesKnow(given.search())) {
      return (limit, after, cursor) ->
          RecordedLog.ofRun(folder, NODE_LOGS).next(filter(given.search()), limit, after, cursor);
    }
    if (hasLogs(folder)) {
      Source own =
          (limit, after, cursor) ->
              RecordedLog.in(RunFile.LOGS.in(folder)).next(filter(""), limit, after, cursor);
      return isSubmitted && cluster.isNamed() ? ofCoreOr(given.search(), own) : own;
    }
    if (!GivenRun.isLocal(folder) && SearchConfig.Run.isId(given.search())) {
      return ofCore(given.search(), isSubmitted || cluster.isNamed());
    }
    throw new CommandException(
        ExitCode.UNREADABLE_RUN,
        "%s has no folder logs. Expected a run, or cluster.directory of a node".formatted(folder));
  }

  /** Reads the run's own log if the core node does not answer. */
  private Source ofCoreOr(String search, Source own) throws InterruptedException, IOException {
    try {
      Source core = ofCore(search, true);
      var _ = core.next(1, Instant.MIN, "");
      return core;
    } catch (CommandException e) {
      spec.commandLine().getErr().println("Only the run's own log is shown: " + e.getMessage());
      return own;
    }
  }

  /**
   * @param isOnCluster false if the user may just have misspelt the name of a local run
   */
  private Source ofCore(String search, boolean isOnCluster) throws CommandException {
    ClusterClient client = cluster.client();
    return (limit, after, cursor) -> {
      try {
        return client.log(filter(search), limit, after, cursor);
      } catch (ClusterException e) {
        throw isOnCluster
            ? new CommandException(ExitCode.of(e), e)
            : new CommandException(
                ExitCode.UNREADABLE_RUN,
                "this machine has no log of %s, and %s".formatted(search, e.getMessage()),
                e);
      }
    };
  }

  private RecordedLog.Filter filter(String search) {
    isOfOneSearch = !search.isEmpty();
    boolean isAnyLevel =
        !event.isEmpty() && !spec.commandLine().getParseResult().hasMatchedOption("--level");
    return new RecordedLog.Filter(isAnyLevel ? Level.TRACE : level, event, worker, search, "");
  }

  private static boolean hasLogs(Path folder) {
    return Files.isDirectory(RunFile.LOGS.in(folder));
  }

  private static Path latest() throws CommandException, IOException {
    List<Run> runs = Runs.below(GivenRun.RUNS).runs();
    if (runs.isEmpty()) {
      throw new CommandException(
          ExitCode.USAGE, "the folder runs has no searches; name the folder of a run or a node");
    }
    return runs.get(runs.size() - 1).folder();
  }
}
