package org.actornas.deploy.terminal;

import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.actornas.transfer.DaemonThreads;

/**
 * Writes to a screen on a dedicated thread, in call order, so that a slow pipe or terminal does not
 * delay the search.
 */
final class SerialWriter {
  private static final int CLOSING_SECONDS = 5;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("nas-screen"));

  /**
   * Runs a task. After {@link #close} the task runs in the caller's thread, so that late output is
   * not lost.
   */
  void run(Runnable write) {
    try {
      thread.execute(write);
    } catch (RejectedExecutionException closed) {
      write.run();
    }
  }

  /** Runs a task periodically until the writer is closed. */
  @SuppressWarnings("FutureReturnValueIgnored") // the task stops when the executor shuts down
  void repeat(Runnable write, long periodMillis) {
    thread.scheduleWithFixedDelay(write, periodMillis, periodMillis, TimeUnit.MILLISECONDS);
  }

  /** Waits, with a timeout, until all output is written. */
  void close() {
    thread.shutdown();
    try {
      if (!thread.awaitTermination(CLOSING_SECONDS, TimeUnit.SECONDS)) {
        thread.shutdownNow();
      }
    } catch (InterruptedException e) {
      thread.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
