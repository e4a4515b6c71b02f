package org.actornas.search.logging;

import ch.qos.logback.core.spi.LifeCycle;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.actornas.transfer.DaemonThreads;

/**
 * Writes lines on a thread of its own, so that no caller waits for a disk or a console. Lines that
 * cannot be written wait in memory. Thread-safe.
 */
final class LineQueue implements LifeCycle {
  private static final int BATCH = 1 << 16;
  private static final Duration RETRY = Duration.ofSeconds(1);

  /** Lets further lines gather, because each write opens a file. */
  private static final Duration GATHERING = Duration.ofMillis(10);

  /** Writes all lines or none. */
  interface Sink {
    void write(List<String> lines) throws IOException;
  }

  private final Sink sink;
  private final long capacity;
  private final Duration patience;
  private final LongConsumer onDropped;
  private final Thread writer = DaemonThreads.named("log-writer").newThread(this::writeAll);
  private final Deque<String> waiting = new ArrayDeque<>();
  private long characters;
  private long dropped;
  private long batches;
  private boolean isStopping;

  /**
   * @param capacity the characters that may wait
   * @param patience how long {@link #stop} waits for a sink that takes nothing
   * @param onDropped receives the number of lines that found no room, once there is room again
   */
  LineQueue(Sink sink, long capacity, Duration patience, LongConsumer onDropped) {
    this.sink = sink;
    this.capacity = capacity;
    this.patience = patience;
    this.onDropped = onDropped;
  }

  /**
   * @param isDetail whether the line must leave half of the room to more important ones
   */
  synchronized void add(String line, boolean isDetail) {
    if (characters + line.length() > (isDetail ? capacity / 2 : capacity)) {
      dropped++;
    } else {
      characters += line.length();
      waiting.addLast(line);
      notifyAll();
    }
  }

  private void writeAll() {
    try {
      for (List<String> lines = next(); !lines.isEmpty(); lines = next()) {
        try {
          sink.write(lines);
        } catch (IOException e) {
          if (!isStarted()) {
            return;
          }
          Thread.sleep(RETRY.toMillis());
          continue;
        }
        long lost = written(lines);
        if (lost > 0) {
          onDropped.accept(lost);
        }
        if (isIdle()) {
          Thread.sleep(GATHERING.toMillis());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the oldest lines. Returns none after the end. */
  private synchronized List<String> next() throws InterruptedException {
    while (isIdle()) {
      wait();
    }
    List<String> lines = new ArrayList<>();
    long size = 0;
    for (String line : waiting) {
      lines.add(line);
      size += line.length();
      if (size >= BATCH) {
        break;
      }
    }
    return lines;
  }

  private synchronized boolean isIdle() {
    return waiting.isEmpty() && !isStopping;
  }

  /** Removes lines, and returns the number of dropped ones that are to be reported now. */
  private synchronized long written(List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      characters -= waiting.removeFirst().length();
    }
    batches++;
    long lost = characters < capacity / 4 ? dropped : 0;
    dropped -= lost;
    return lost;
  }

  private synchronized long batches() {
    return batches;
  }

  @Override
  public void start() {
    writer.start();
  }

  /** Writes the waiting lines, for as long as the sink takes some. */
  @Override
  public void stop() {
    synchronized (this) {
      isStopping = true;
      notifyAll();
    }
    boolean wasInterrupted = Thread.interrupted(); // a stopped search still writes its last lines
    try {
      for (long before = -1; writer.isAlive() && batches() != before; ) {
        before = batches();
        TimeUnit.MILLISECONDS.timedJoin(writer, patience.toMillis());
      }
    } catch (InterruptedException e) {
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized boolean isStarted() {
    return !isStopping;
  }
}
