package org.actornas.cluster.disk;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.actornas.transfer.DaemonThreads;

/** Runs calls that may never return, one at a time. The thread ends while it is idle. */
public final class WatchedThread implements Executor {
  private final Executor thread;
  private final LongSupplier nanoTime;
  private volatile OptionalLong begun = OptionalLong.empty();

  public WatchedThread(String name, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.thread =
        new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), DaemonThreads.named(name));
  }

  @Override
  public void execute(Runnable call) {
    thread.execute(
        () -> {
          begun = OptionalLong.of(nanoTime.getAsLong());
          try {
            call.run();
          } finally {
            begun = OptionalLong.empty();
          }
        });
  }

  /** How long the present call has run; zero if there is none. */
  public Duration waited() {
    OptionalLong since = begun;
    return Duration.ofNanos(since.isEmpty() ? 0 : nanoTime.getAsLong() - since.getAsLong());
  }
}
