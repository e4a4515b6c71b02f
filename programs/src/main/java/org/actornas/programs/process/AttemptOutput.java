package org.actornas.programs.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.actornas.programs.output.HeldLines;
import org.actornas.programs.output.OutputFile;
import org.actornas.programs.output.OutputReading;
import org.actornas.programs.output.ProgramOutput;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.protocol.work.Report;

/** Saves what a program prints in one attempt, and finds the result or the cause of a failure. */
public final class AttemptOutput {
  /** Begins the failure of a Python function whose caller has printed the traceback. */
  public static final String RAISED = "The function raised an exception";

  /** How far from the end of stderr a message can be the cause of a failure, in lines. */
  private static final int TRACEBACK = 30;

  private static final Duration LAST_OUTPUT = Duration.ofSeconds(10);
  private static final int LONGEST_QUOTE = 300;

  /** Matches terminal colour codes and control characters. */
  private static final Pattern CONTROL = Pattern.compile("\u001B\\[[\\d;]*[A-Za-z]|\\p{Cntrl}");

  private final Path own;
  private final long maxBytes;
  private final HeldLines printed;
  private final HeldLines logged;
  private final AtomicLong sinceNotFound = new AtomicLong(TRACEBACK);
  private final CountDownLatch unread = new CountDownLatch(2);
  private final List<ProgramOutput> streams = new ArrayList<>();
  private volatile String lastError = "";
  private volatile String notFound = "";

  /** The consumers receive the lines of stdout and of stderr. */
  public AttemptOutput(Path own, long maxBytes, Consumer<String> printed, Consumer<String> logged) {
    this.own = own;
    this.maxBytes = maxBytes;
    this.printed = new HeldLines(printed);
    this.logged = new HeldLines(logged);
  }

  /** Begins to read both streams. */
  void read(InputStream stdout, InputStream stderr, Executor threads) throws IOException {
    save(stdout, TrialFileNames.STDOUT, threads, printed);
    save(
        stderr,
        TrialFileNames.STDERR,
        threads,
        line -> {
          lastError = HeldLines.CONTROLS.contains(line) ? lastError : line;
          sinceNotFound.set(Launch.saysNotFound(line) ? 0 : sinceNotFound.get() + 1);
          if (sinceNotFound.get() == 0) {
            notFound = line;
          }
          logged.accept(line);
        });
  }

  private void save(InputStream stream, String name, Executor threads, Consumer<String> lines)
      throws IOException {
    ProgramOutput output =
        new ProgramOutput(stream, new OutputFile(own.resolve(name), maxBytes), lines);
    streams.add(output);
    threads.execute(
        () -> {
          try {
            output.run();
          } finally {
            unread.countDown();
          }
        });
  }

  /** Returns whether both streams end soon. An unkillable process can hold them open. */
  public boolean awaitEnd() throws InterruptedException {
    return unread.await(LAST_OUTPUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The number of bytes that the program has printed so far. */
  public long bytes() {
    return streams.stream().mapToLong(ProgramOutput::bytes).sum();
  }

  boolean isLoading() {
    return printed.isLoading();
  }

  public String lastError() {
    return lastError;
  }

  /** Returns the result of a program that has ended the attempt by itself. */
  public Report result(int exitCode, OutputReading reading, Launch launch) {
    if (exitCode == 0 && printed.isPruned()) {
      return reading.pruned();
    }
    Report result =
        exitCode == 0
            ? reading.result().ofNormalEnd()
            : Report.failed(printed.hasRaised() ? RAISED : ProgramExit.explain(exitCode));
    return result.hasFailed()
        ? result.explained(
            result.failure()
                + quote(lastError, exitCode == 0)
                + (sinceNotFound.get() < TRACEBACK
                    ? launch.adviceOnMissingFile(lastError, notFound, own)
                    : ""))
        : result;
  }

  /** Returns the result of a program that was killed. */
  public Report failed(String reason) {
    return Report.failed(reason + quote(lastError, false));
  }

  /** Returns an error message suffix with the last line of stderr, and the files to look at. */
  private String quote(String lastLine, boolean lacksOnlyResult) {
    Path errorFile = own.resolve(TrialFileNames.STDERR);
    String output =
        lacksOnlyResult
            ? " Its output is in %s.".formatted(own.resolve(TrialFileNames.STDOUT))
            : "";
    String text = CONTROL.matcher(lastLine).replaceAll("").strip();
    if (text.isEmpty()) {
      return lacksOnlyResult ? "." + output : ". Its stderr is empty: %s.".formatted(errorFile);
    }
    String end = text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text;
    return " (%s ends with: %s).".formatted(errorFile, end) + output;
  }
}
