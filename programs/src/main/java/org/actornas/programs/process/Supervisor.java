package org.actornas.programs.process;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.actornas.programs.command.CommandLine;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.transfer.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Starts the processes of a worker's program, one at a time, limits their time, and ends each with
 * all that it has started. Only {@link #close} may be called from another thread.
 *
 * <p>Time passes only while a method waits, so a suspended machine kills no program.
 */
public final class Supervisor implements AutoCloseable {
  /** How long a program may take to leave a stopped trial, or to end once its socket is closed. */
  public static final Duration FAREWELL = Duration.ofSeconds(2);

  private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(1);

  /** How long a program may say that it is loading, before that time counts. */
  private static final Duration LONGEST_LOAD = Duration.ofMinutes(5);

  /**
   * A process that has not been ended yet.
   *
   * @param home the folder of its first task. The links there stay, because the process may have
   *     made their paths absolute
   */
  private record Running(
      Process process, ProcessFamily family, InputStream stdout, InputStream stderr, Path home) {}

  private final Launch launch;
  private final Runnable progress;
  private final Watchdog watchdog;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("program-output"));
  private @Nullable Running running;
  private @Nullable ControlSocket socket;
  private Duration allowed = Duration.ZERO;
  private Duration left = Duration.ZERO;
  private LongSupplier signsOfLife = () -> 0;
  private long lastSigns;
  private Duration leftToLoad = Duration.ZERO;
  private BooleanSupplier isLoading = () -> false;
  private boolean hasLeftNothing;
  private boolean closed;
  private Supplier<String> versions = () -> "";
  private volatile String code = "";

  /**
   * Finds the program, and kills the programs of workers that have crashed.
   *
   * @param environment the variables for the program, in addition to those of this process
   * @param progress is called at least every second by a thread that waits for the program
   * @throws ProgramMissingException if the program does not exist or is not executable
   */
  public Supervisor(ProgramSettings settings, Map<String, String> environment, Runnable progress) {
    CommandLine commands = settings.commandLine(environment);
    this.launch = new Launch(settings, commands, environment);
    this.watchdog = new Watchdog(commands.resolve(Watchdog.COMMAND));
    this.progress = progress;
    ProcessFamily.killOrphans();
  }

  /** Lets each further process record the version of the code with which it starts. */
  public Supervisor recording(Supplier<String> version) {
    versions = version;
    return this;
  }

  /** The version of the latest process's code; empty if it is unknown. */
  public String code() {
    return code;
  }

  public Launch launch() {
    return launch;
  }

  /**
   * Starts a process. Call {@link #end} afterwards, even if this method fails.
   *
   * @param stays whether the process gets a {@link #socket}, on which it receives many tasks
   */
  public synchronized void start(ProcessBuilder builder, Path home, boolean stays)
      throws IOException {
    requireOpen();
    code = versions.get();
    watchdog.start();
    ProcessFamily family = ProcessFamily.create(builder.environment());
    if (stays) {
      socket = new ControlSocket(this::waited);
      builder.environment().put(ControlSocket.VARIABLE, socket.path().toString());
    }
    Process process = builder.start();
    watchdog.watch(process, family);
    UnaryOperator<InputStream> split = stays ? MarkedStream::new : UnaryOperator.identity();
    InputStream stdout = split.apply(process.getInputStream());
    running = new Running(process, family, stdout, split.apply(process.getErrorStream()), home);
    hasLeftNothing = false;
    process.getOutputStream().close();
  }

  private Running running() {
    return Objects.requireNonNull(running, "the program was not started");
  }

  /** The socket's methods throw once the process is gone or late, or the thread is interrupted. */
  public ControlSocket socket() {
    return Objects.requireNonNull(socket, "the program was not started");
  }

  public boolean isAlive() {
    return running != null && running.process().isAlive();
  }

  public synchronized boolean livesIn(Path folder) {
    return running != null && running.home().equals(folder);
  }

  /** Begins to read what the process prints, up to its end or the end of its trial. */
  public synchronized void read(AttemptOutput output) throws IOException {
    requireOpen();
    isLoading = output::isLoading;
    leftToLoad = LONGEST_LOAD;
    output.read(running().stdout(), running().stderr(), threads);
  }

  /** Sets how long the following calls may wait in all. */
  public void allow(Duration time) {
    allow(time, () -> 0);
  }

  /** Sets how long the following calls may wait after the latest change of a number. */
  public void allow(Duration time, LongSupplier signs) {
    allowed = time;
    left = time;
    signsOfLife = signs;
    lastSigns = signs.getAsLong();
  }

  private void spend(Duration time) {
    long signs = signsOfLife.getAsLong();
    left = signs == lastSigns ? left.minus(time) : allowed;
    lastSigns = signs;
  }

  public boolean isLate() {
    return left.isNegative();
  }

  /** Counts a time in which the socket was silent, and throws if waiting is of no use. */
  public void waited(Duration time) throws IOException {
    progress.run();
    if (isLoading.getAsBoolean() && !leftToLoad.isNegative()) {
      leftToLoad = leftToLoad.minus(time);
    } else {
      spend(time);
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException();
    }
    if (isLate()
        || (!time.isZero() && !isAlive())) { // a child of the program may keep the socket open
      throw new EOFException();
    }
  }

  /** Closes the socket, and returns the exit code; empty if the time is up. */
  public OptionalInt awaitExit() throws InterruptedException {
    Process process = running().process();
    if (socket == null) {
      hasLeftNothing = endsWithin(ProcessFamily.BRIEF) && running().family().hasEndedWith(process);
    } else {
      socket.close();
    }
    while (!isLate() && !endsWithin(SIGN_OF_LIFE)) {
      progress.run();
    }
    // A late program may end with code 0 once its socket is closed, but its result is incomplete.
    return isLate() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
  }

  private boolean endsWithin(Duration time) throws InterruptedException {
    long millis = Math.min(time.toMillis(), left.toMillis());
    boolean hasEnded = running().process().waitFor(millis, TimeUnit.MILLISECONDS);
    if (!hasEnded) {
      spend(time);
    }
    return hasEnded;
  }

  /** Lets the process run the code after its loop. Returns its exit code if it ends by itself. */
  public OptionalInt dismiss() {
    allow(FAREWELL);
    try {
      return running == null ? OptionalInt.empty() : awaitExit();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalInt.empty();
    } finally {
      end();
    }
  }

  /** Ends the process, if there is one, and all processes that it has started. */
  public synchronized void end() {
    if (running != null) {
      if (!hasLeftNothing) {
        running.family().end(running.process(), progress);
      }
      watchdog.release();
      try {
        launch.unlink(running.home());
      } catch (IOException e) {
        // The links cost no space.
      }
    }
    if (socket != null) {
      socket.close();
    }
    running = null;
    socket = null;
  }

  public synchronized void requireOpen() {
    if (closed) {
      throw cancelled();
    }
  }

  public static CancellationException cancelled() {
    return new CancellationException("The task was cancelled.");
  }

  /** Ends the running processes, and prevents further ones. */
  @Override
  public synchronized void close() {
    closed = true;
    if (running != null) {
      running.family().end(running.process(), () -> {});
    }
    watchdog.close();
    threads.shutdown();
  }
}
