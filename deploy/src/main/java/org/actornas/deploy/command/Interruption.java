package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Handles Ctrl-C, SIGTERM and SIGHUP. The first signal asks the command to stop, so that it can
 * save its files and show its summary. The second one ends the process at once.
 */
final class Interruption implements AutoCloseable {
  /** The signals that end a process. */
  enum Cause {
    SIGHUP("HUP", ExitCode.HUNG_UP),
    SIGINT("INT", ExitCode.INTERRUPTED),
    SIGTERM("TERM", ExitCode.TERMINATED);

    private final String signal;
    private final ExitCode exitCode;

    Cause(String signal, ExitCode exitCode) {
      this.signal = signal;
      this.exitCode = exitCode;
    }

    int exitCode() {
      return exitCode.code();
    }
  }

  private final IntConsumer halt;
  private final List<Signals.Before> before = new ArrayList<>();
  private final CompletableFuture<Cause> first = new CompletableFuture<>();
  private volatile Consumer<Cause> stop = cause -> {};

  /**
   * @param announce a function that tells the user that the first signal was received
   * @param halt a function that ends the process at once with an exit code
   */
  Interruption(Runnable announce, IntConsumer halt) {
    this.halt = halt;
    var _ =
        first.thenAccept(
            cause -> {
              announce.run();
              stop.accept(cause);
            });
  }

  /** Handles the signals of this process until the returned object is closed. */
  static Interruption listen(Runnable announce) {
    Interruption interruption = new Interruption(announce, Runtime.getRuntime()::halt);
    for (Cause cause : Cause.values()) {
      interruption.before.add(Signals.handle(cause.signal, () -> interruption.interrupted(cause)));
    }
    return interruption;
  }

  /**
   * Runs a blocking task, and interrupts its thread on the first signal.
   *
   * @param abandoned a function that tells the user that a signal has ended the task
   * @return the exit code of the task or of the signal
   */
  static int abortable(Callable<ExitCode> task, Runnable abandoned) throws Exception {
    try (Interruption interruption = listen(Thread.currentThread()::interrupt)) {
      try {
        return task.call().code();
      } catch (InterruptedException e) {
        abandoned.run();
        return interruption.cause().orElse(Cause.SIGINT).exitCode();
      }
    }
  }

  /**
   * Calls {@code action} on the first signal, or at once if a signal has already arrived. Replaces
   * any previously registered action. If the signal arrives during this call, the action may run
   * twice.
   */
  void onInterrupt(Consumer<Cause> action) {
    stop = action;
    cause().ifPresent(action);
  }

  /** The first signal, if one has arrived. */
  Optional<Cause> cause() {
    return Optional.ofNullable(first.getNow(null));
  }

  /** The exit code for the first signal, or 0 if no signal has arrived. */
  int exitCode() {
    return cause().map(Cause::exitCode).orElse(ExitCode.OK.code());
  }

  void interrupted(Cause cause) {
    if (!first.complete(cause)) {
      halt.accept(cause.exitCode());
    }
  }

  @Override
  public void close() {
    before.forEach(Signals.Before::restore);
  }
}
