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
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.terminal.TerminalProbe;
import org.actornas.runs.Run;
import org.actornas.search.config.Runs;
import org.actornas.search.logging.ConsoleLine;
import org.actornas.search.logging.RecordedLog;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(description = "Show the newest lines of a log.")
final class LogsCommand implements Callable<Integer> {
  private static final int INTERVAL_MS = 500;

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

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    Path logs = logs();
    Instant start = Instant.now();
    RecordedLog.Filter filter = new RecordedLog.Filter(level, event, worker, "", "");
    ConsoleLine form =
        new ConsoleLine(TerminalProbe.ofThisProcess().style(), ZoneId.systemDefault());
    CountDownLatch end = new CountDownLatch(1);
    try (Interruption interruption = Interruption.listen(() -> {})) {
      interruption.onInterrupt(cause -> end.countDown());
      Instant last = print(RecordedLog.in(logs).newest(filter, lines, Instant.MIN), form, start);
      while (follow && !end.await(INTERVAL_MS, TimeUnit.MILLISECONDS)) {
        last = print(RecordedLog.in(logs).newest(filter, Integer.MAX_VALUE, last), form, last);
      }
    }
    return ExitCode.OK.code();
  }

  /** Prints lines. Returns the time of the last one, or {@code before} if there are none. */
  private Instant print(List<RecordedLog.Line> found, ConsoleLine form, Instant before) {
    PrintWriter console = spec.commandLine().getOut();
    found.forEach(line -> console.println(form.of(line.event())));
    console.flush();
    return found.isEmpty() ? before : found.get(found.size() - 1).time();
  }

  private Path logs() throws CommandException, IOException {
    Path given = run.equals(GivenRun.NONE) ? latest() : run.folder(LogsCommand::hasLogs);
    Path logs = RunFile.LOGS.in(given);
    if (!Files.isDirectory(logs)) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN,
          "%s has no folder logs. Expected the folder of a run, or cluster.directory of a node"
              .formatted(given));
    }
    return logs;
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
