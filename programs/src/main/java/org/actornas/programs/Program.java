package org.actornas.programs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.actornas.checkpoint.Disk;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.transfer.DaemonThreads;
import org.actornas.protocol.work.Report;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates architectures, one at a time, with a user-supplied program.
 *
 * <p>The program finds the architecture in the file {@code architecture.json} of its working
 * folder, and in the environment variable {@code NAS_ARCHITECTURE}. {@code NAS_ARCHITECTURE_FILE}
 * is the path of the file, and {@code NAS_TRIAL_DIRECTORY} that of the evaluation's folder. The
 * program prints a line such as {@code {"reward": 0.9}} or {@code {"loss": 0.3, "accuracy": 0.9}}
 * and ends with exit code 0. All attempts to evaluate an architecture use the same folder, so that
 * a program can resume from files that it saved earlier. When a program ends, so do the processes
 * that it has started.
 */
public final class Program implements EvaluationMethod {
  /** The file with the architecture that a program evaluates. */
  public static final String ARCHITECTURE = "architecture.json";

  static final String STDOUT = "stdout.txt";
  static final String STDERR = "stderr.txt";

  private static final String TIMED_OUT = "The program was killed because it ran longer than";

  private static final Logger LOG = LoggerFactory.getLogger(Program.class);
  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);

  /**
   * A process that serves many trials.
   *
   * @param home the folder of its first trial. The links there stay, because the process may have
   *     made their paths absolute
   */
  private record Kept(
      Process process,
      ProcessFamily family,
      TrialChannel channel,
      MarkedStream stdout,
      MarkedStream stderr,
      Path home) {}

  private final ProgramSettings settings;
  private final CommandTemplate template;
  private final Scoring scoring;
  private final Launch launch;
  private final SharedFiles shared;
  private final Path folder;
  private final Runnable progress;
  private final Watchdog watchdog;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("program-output"));
  private boolean keepsAlive;
  private @Nullable Kept idle;
  private boolean hasRun;
  private boolean closed;
  private @Nullable Runnable killRunning;

  /** Finds a program that reads its choices itself, and prints a reward or a loss. */
  public Program(
      ProgramSettings settings, Path folder, Map<String, String> environment, Runnable progress) {
    this(settings, List.of(), Scoring.DEFAULT, folder, environment, progress);
  }

  /**
   * Finds the program. The command may name files relative to the start folder.
   *
   * @param placeholders the decisions that the arguments may name in braces
   * @param folder the parent of the evaluations' working folders
   * @param environment the environment variables for the program, in addition to those of this
   *     process
   * @param progress a callback that is invoked every second while the program runs. It is invoked
   *     on the thread that called {@link #run}
   * @throws ProgramMissingException if the program does not exist or is not executable
   */
  public Program(
      ProgramSettings settings,
      List<SearchSpace.Decision> placeholders,
      Scoring scoring,
      Path folder,
      Map<String, String> environment,
      Runnable progress) {
    this.settings = settings;
    this.template = new CommandTemplate(settings.command(), placeholders);
    this.scoring = scoring;
    this.folder = folder.toAbsolutePath().normalize();
    this.progress = progress;
    CommandLine commands = Launch.commands(settings, environment);
    this.launch = new Launch(settings, commands, environment);
    this.shared = launch.sharedFiles();
    this.watchdog = new Watchdog(commands.resolve(Watchdog.COMMAND));
  }

  /** Lets one process serve many trials from now on, if the program connects to its channel. */
  public void keepAlive() {
    keepsAlive = true;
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
    return run(name, architectureJson, steps, settings);
  }

  /**
   * Runs the program once in an empty folder, which remains only if the program fails in time. The
   * folder's last name is that of the evaluation, because a program may take its seed from it.
   */
  Report runBriefly(String name, String architectureJson, Duration limit) {
    Duration timeout = Collections.min(List.of(limit, settings.timeout()));
    ProgramSettings once =
        new ProgramSettings(
            settings.command(), timeout, 1, settings.maxOutput(), settings.folders());
    String top = "check-" + name.replace('/', '-');
    delete(folder(top));
    Report result = run(top + "/" + name, architectureJson, (step, report) -> {}, once);
    takeIdle().ifPresent(this::dismiss);
    if (!result.hasFailed() || hasTimedOut(result)) {
      delete(folder(top));
    }
    return result;
  }

  private static void delete(Path own) {
    try {
      if (Files.exists(own)) {
        Disk.deleteAll(own);
      }
    } catch (IOException e) {
      throw unwritable(own, e);
    }
  }

  private static UncheckedIOException unwritable(Path own, IOException e) {
    return new UncheckedIOException("%s can't be written: %s".formatted(own, e.getMessage()), e);
  }

  static boolean hasTimedOut(Report result) {
    return result.failure().startsWith(TIMED_OUT);
  }

  private Report run(
      String name, String architectureJson, StepListener steps, ProgramSettings limits) {
    Path own = folder(name);
    Path file = own.resolve(ARCHITECTURE);
    template.doubts(architectureJson).forEach(steps::doubted);
    Launch filled = launch.filled(template, architectureJson);
    ProcessBuilder builder = filled.builder(own, architectureJson);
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
      filled.link(own);
      try {
        Report result = attempt(filled, builder, own, steps, limits);
        for (int i = 1; i < limits.attempts() && result.hasFailed(); i++) {
          LogEvent.EVALUATION_REPEATED.log(LOG, name, result.failure());
          result = attempt(filled, builder, own, steps, limits);
        }
        shared
            .firstChange()
            .ifPresent(
                changed ->
                    LogEvent.SETTING_DOUBTFUL.log(
                        LOG,
                        "evaluation.command",
                        "%s has changed, and all evaluations share it. If the program keeps its checkpoints there, the results are wrong: give it a name that does not exist in the start folder, and start a new search"
                            .formatted(changed)));
        return result;
      } finally {
        if (!isHome(own)) {
          filled.unlink(own);
        }
      }
    } catch (IOException e) {
      throw unwritable(own, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cancelled();
    }
  }

  private Report attempt(
      Launch filled, ProcessBuilder builder, Path own, StepListener steps, ProgramSettings limits)
      throws IOException, InterruptedException {
    AttemptOutput output =
        new AttemptOutput(own, settings.maxOutput(), OutputReading.of(scoring, steps));
    OptionalInt exitCode =
        keepsAlive
            ? inKeptProcess(builder, own, output, limits.timeout(), steps)
            : inNewProcess(builder, output, limits.timeout());
    var unused = output.awaitEnd();
    requireOpen();
    return exitCode.isPresent()
        ? output.result(exitCode.getAsInt(), filled)
        : output.failed(
            "%s %s s, the evaluation.timeout".formatted(TIMED_OUT, limits.timeoutSeconds()));
  }

  /** Returns the exit code; empty if the time is up. */
  private OptionalInt inNewProcess(ProcessBuilder builder, AttemptOutput output, Duration timeout)
      throws IOException, InterruptedException {
    builder.environment().remove(ControlSocket.VARIABLE); // of an earlier attempt
    ProcessFamily family = ProcessFamily.create(builder.environment());
    boolean isAlone = false;
    Process process = start(builder, family);
    try {
      read(output, process.getInputStream(), process.getErrorStream());
      Duration brief = Collections.min(List.of(ProcessFamily.BRIEF, timeout));
      isAlone = waitFor(process, brief) && family.hasEndedWith(process);
      return waitFor(process, timeout.minus(brief))
          ? OptionalInt.of(process.exitValue())
          : OptionalInt.empty();
    } finally {
      if (!isAlone) {
        family.end(process, progress);
      }
      forget();
    }
  }

  /** Returns the exit code, which is 0 if the process stays alive; empty if the time is up. */
  private OptionalInt inKeptProcess(
      ProcessBuilder builder, Path own, AttemptOutput output, Duration timeout, StepListener steps)
      throws IOException, InterruptedException {
    Kept kept = takeOrStart(builder, own);
    Process process = kept.process();
    boolean stays = false;
    try {
      read(output, kept.stdout(), kept.stderr());
      Path working = Objects.requireNonNull(builder.directory()).toPath();
      boolean isDone = kept.channel().serve(process, own, working, timeout);
      boolean isStopped = Thread.interrupted();
      stays = isDone && output.awaitEnd() && keep(kept);
      if (isStopped) {
        throw new InterruptedException();
      }
      if (stays) {
        return OptionalInt.of(0);
      }
      kept.channel().close();
      // A program whose time is up may now end with code 0, but its result is incomplete.
      Duration left = kept.channel().left();
      if (left.isNegative() || !waitFor(process, left)) {
        return OptionalInt.empty();
      }
      if (process.exitValue() == 0 && (isDone || !kept.channel().isConnected())) {
        keepsAlive = false;
        steps.doubted(
            "evaluation.keep-alive has no effect, because "
                + (isDone
                    ? "the command redirects stdout or stderr"
                    : "the program does not loop over actornas.trials()"));
      }
      return OptionalInt.of(process.exitValue());
    } finally {
      if (!stays) {
        end(kept);
        launch.link(own); // for the next attempt
      }
    }
  }

  private Kept takeOrStart(ProcessBuilder builder, Path own) throws IOException {
    Optional<Kept> old = takeIdle();
    if (old.isPresent()) {
      if (old.get().process().isAlive()) {
        return old.get();
      }
      end(old.get());
      launch.link(own);
    }
    ProcessFamily family = ProcessFamily.create(builder.environment());
    TrialChannel channel = new TrialChannel(progress);
    builder.environment().put(ControlSocket.VARIABLE, channel.path().toString());
    try {
      Process process = start(builder, family);
      return new Kept(
          process,
          family,
          channel,
          new MarkedStream(process.getInputStream()),
          new MarkedStream(process.getErrorStream()),
          own);
    } catch (IOException | CancellationException e) {
      channel.close();
      throw e;
    }
  }

  private synchronized boolean keep(Kept kept) {
    idle = closed ? null : kept;
    return !closed;
  }

  private synchronized Optional<Kept> takeIdle() {
    Optional<Kept> kept = Optional.ofNullable(idle);
    idle = null;
    return kept;
  }

  private synchronized boolean isHome(Path own) {
    return idle != null && idle.home().equals(own);
  }

  /** Gives an idle process the time to run the code after its loop. */
  private void dismiss(Kept kept) {
    kept.channel().close();
    try {
      var unused = waitFor(kept.process(), TrialChannel.GRACE);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    end(kept);
  }

  private void end(Kept kept) {
    kept.family().end(kept.process(), progress);
    kept.channel().close();
    forget();
    try {
      launch.unlink(kept.home());
    } catch (IOException e) {
      // The links cost no space.
    }
  }

  private synchronized Process start(ProcessBuilder builder, ProcessFamily family)
      throws IOException {
    requireOpen();
    watchdog.start();
    Process process = builder.start();
    watchdog.watch(process, family);
    killRunning = () -> family.end(process, () -> {});
    process.getOutputStream().close();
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

  private synchronized void read(AttemptOutput output, InputStream stdout, InputStream stderr)
      throws IOException {
    requireOpen();
    output.read(stdout, stderr, threads);
  }

  /** Returns false if the time is up. */
  private boolean waitFor(Process process, Duration timeout) throws InterruptedException {
    Duration left = timeout;
    while (left.compareTo(SIGN_OF_LIFE) > 0) {
      if (process.waitFor(SIGN_OF_LIFE.toMillis(), TimeUnit.MILLISECONDS)) {
        return true;
      }
      progress.run();
      left = left.minus(SIGN_OF_LIFE);
    }
    return process.waitFor(left.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Ends the running program and its descendants, and prevents further evaluations. */
  @Override
  public synchronized void close() {
    closed = true;
    takeIdle().ifPresent(this::dismiss);
    if (killRunning != null) {
      killRunning.run();
    }
    watchdog.close();
    threads.shutdown();
  }
}
