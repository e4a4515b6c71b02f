package org.actornas.worker.program;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.actornas.checkpoint.Disk;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Report;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates architectures, one at a time, with a user-supplied program.
 *
 * <p>The program finds the architecture in the file {@code architecture.json} of its working
 * folder, and in the environment variable {@code NAS_ARCHITECTURE}. {@code NAS_ARCHITECTURE_FILE}
 * is the path of the file. The program prints a line such as {@code {"reward": 0.9}} or {@code
 * {"loss": 0.3, "accuracy": 0.9}} and ends with exit code 0. All attempts to evaluate an
 * architecture use the same folder, so that a program can resume from files that it saved earlier.
 * When a program ends, so do the processes that it has started.
 */
public final class Program implements EvaluationMethod {
  /** The file with the architecture that a program evaluates. */
  public static final String ARCHITECTURE = "architecture.json";

  private static final Logger LOG = LoggerFactory.getLogger(Program.class);
  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);
  private static final Duration LAST_OUTPUT = Duration.ofSeconds(5);
  private static final int LONGEST_QUOTE = 300;

  /** Matches terminal colour codes and control characters. */
  private static final Pattern CONTROL = Pattern.compile("\u001B\\[[\\d;]*[A-Za-z]|\\p{Cntrl}");

  private final ProgramSettings settings;
  private final List<String> command;
  private final Path folder;
  private final Map<String, String> environment;
  private final Runnable progress;
  private final Watchdog watchdog;
  private boolean hasRun;
  private boolean closed;
  private @Nullable Runnable killRunning;

  /**
   * Finds the program. The command may name files relative to the current folder.
   *
   * @param folder the parent of the evaluations' working folders
   * @param environment the environment variables for the program, in addition to those of this
   *     process
   * @param progress a callback that is invoked every second while the program runs. It is invoked
   *     on the thread that called {@link #run}
   * @throws ProgramMissingException if the program does not exist or is not executable
   */
  public Program(
      ProgramSettings settings, Path folder, Map<String, String> environment, Runnable progress) {
    this.settings = settings;
    this.folder = folder.toAbsolutePath().normalize();
    this.environment = Map.copyOf(environment);
    this.progress = progress;
    String inherited = System.getenv().getOrDefault("PATH", "/usr/bin:/bin");
    CommandLine commands =
        new CommandLine(Path.of("").toAbsolutePath(), environment.getOrDefault("PATH", inherited));
    this.command = commands.resolve(settings.command());
    this.watchdog = new Watchdog(commands.resolve(Watchdog.COMMAND));
  }

  /** The folder in which the program evaluates an architecture. */
  Path folder(String name) {
    return folder.resolve(name);
  }

  Report run(String name, String architectureJson) {
    return run(name, architectureJson, (step, result) -> {});
  }

  /**
   * Runs the program until an attempt succeeds or no attempts remain.
   *
   * @throws UncheckedIOException if the folder or its files cannot be written
   */
  @Override
  public Report run(String name, String architectureJson, StepListener steps) {
    Path own = folder(name);
    Path file = own.resolve(ARCHITECTURE);
    ProcessBuilder builder = new ProcessBuilder(command).directory(own.toFile());
    // Turn off Python's output buffering, so that intermediate results arrive immediately.
    builder.environment().putIfAbsent("PYTHONUNBUFFERED", "1");
    builder.environment().putAll(environment);
    builder.environment().put("NAS_ARCHITECTURE", architectureJson);
    builder.environment().put("NAS_ARCHITECTURE_FILE", file.toString());
    if (!hasRun) {
      hasRun = true;
      ProcessFamily.killOrphans();
    }
    try {
      if (Files.exists(file) && !Files.readString(file).equals(architectureJson)) {
        Disk.deleteAll(own); // stale files from another architecture, left over from a crash
      }
      Files.createDirectories(own);
      Files.writeString(file, architectureJson);
      Report result = attempt(builder, own, steps);
      for (int i = 1; i < settings.attempts() && result.hasFailed(); i++) {
        LogEvent.EVALUATION_REPEATED.log(LOG, name, result.failure());
        result = attempt(builder, own, steps);
      }
      return result;
    } catch (IOException e) {
      throw new UncheckedIOException("%s can't be written: %s".formatted(own, e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cancelled();
    }
  }

  private Report attempt(ProcessBuilder builder, Path own, StepListener steps)
      throws IOException, InterruptedException {
    ProcessFamily family = ProcessFamily.create(builder.environment());
    Path errorFile = own.resolve("stderr.txt");
    PrintedResult printed = new PrintedResult(steps);
    // The order between the two streams is unknown, so only stdout reports steps.
    PrintedResult logged = new PrintedResult((step, result) -> {});
    AtomicReference<String> lastError = new AtomicReference<>();
    List<Thread> readers = new ArrayList<>();
    boolean ended;
    Process process = start(builder, family);
    try {
      process.getOutputStream().close();
      Path outputFile = own.resolve("stdout.txt");
      readers.add(read(process.getInputStream(), outputFile, printed::readLine));
      readers.add(
          read(
              process.getErrorStream(),
              errorFile,
              line -> {
                lastError.set(line);
                logged.readLine(line);
              }));
      ended = waitFor(process);
    } finally {
      family.end(process, progress);
      forget();
    }
    for (Thread reader : readers) {
      // Use a timeout, because an unkillable process can hold the streams open.
      reader.join(LAST_OUTPUT.toMillis());
    }
    requireOpen();
    Report result =
        result(process, ended, !printed.hasResult() && logged.hasResult() ? logged : printed);
    return result.hasFailed()
        ? Report.failed(
            result.failure() + quote(errorFile, Objects.requireNonNullElse(lastError.get(), "")))
        : result;
  }

  private synchronized Process start(ProcessBuilder builder, ProcessFamily family)
      throws IOException {
    requireOpen();
    watchdog.start();
    Process process = builder.start();
    watchdog.watch(process, family);
    killRunning = () -> family.end(process, () -> {});
    return process;
  }

  private synchronized void forget() {
    killRunning = null;
    watchdog.release();
  }

  private synchronized void requireOpen() {
    if (closed) {
      throw cancelled();
    }
  }

  private static CancellationException cancelled() {
    return new CancellationException("The evaluation was cancelled.");
  }

  private Thread read(InputStream stream, Path file, Consumer<String> lines) throws IOException {
    Thread reader =
        new Thread(
            new ProgramOutput(stream, new OutputFile(file, settings.maxOutput()), lines),
            "program-" + file.getFileName());
    reader.setDaemon(true);
    reader.start();
    return reader;
  }

  /** Returns false if the time is up. */
  private boolean waitFor(Process process) throws InterruptedException {
    Duration left = settings.timeout();
    while (left.compareTo(SIGN_OF_LIFE) > 0) {
      if (process.waitFor(SIGN_OF_LIFE.toMillis(), TimeUnit.MILLISECONDS)) {
        return true;
      }
      progress.run();
      left = left.minus(SIGN_OF_LIFE);
    }
    return process.waitFor(left.toMillis(), TimeUnit.MILLISECONDS);
  }

  private Report result(Process process, boolean ended, PrintedResult printed) {
    if (!ended) {
      return Report.failed(
          "The program was killed because it ran longer than %s s"
              .formatted(settings.timeoutSeconds()));
    }
    int code = process.exitValue();
    return code == 0 ? printed.result() : Report.failed(ProgramExit.explain(code));
  }

  /** Returns an error message suffix with the path and last line of the stderr file. */
  private static String quote(Path errorFile, String lastLine) {
    String text = CONTROL.matcher(lastLine).replaceAll("").strip();
    if (text.isEmpty()) {
      return ". Its stderr is empty: %s.".formatted(errorFile);
    }
    String end = text.length() > LONGEST_QUOTE ? text.substring(0, LONGEST_QUOTE) + "..." : text;
    return " (%s ends with: %s).".formatted(errorFile, end);
  }

  /** Ends the running program and its descendants, and prevents further evaluations. */
  @Override
  public synchronized void close() {
    closed = true;
    if (killRunning != null) {
      killRunning.run();
    }
    watchdog.close();
  }
}
