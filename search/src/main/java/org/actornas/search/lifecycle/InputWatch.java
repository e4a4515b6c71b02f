package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.actornas.programs.files.InputFiles;
import org.actornas.search.config.SearchConfig;

/**
 * Keeps inputs.json while a run works. A named file that changes meanwhile is an output of the
 * trials, so it leaves the inputs. The watch does not wait for the end, because a run may be
 * killed.
 */
public final class InputWatch implements AutoCloseable {
  private static final long LEAST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Looking at a large folder takes at most a hundredth of the time. */
  private static final int PAUSE_PER_LOOK = 100;

  private final Path run;
  private final InputFiles named;
  private final Map<String, String> stamps = new HashMap<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private RunInputs inputs;
  private boolean isSaved;

  /** Reads or hashes the inputs. Call it before the first trial; it writes nothing. */
  public InputWatch(Path run, SearchConfig config) throws IOException {
    Optional<RunInputs> stored = RunInputs.binding(run, config);
    this.run = run;
    this.named = RunInputs.filesOf(config);
    this.inputs = stored.orElseGet(() -> RunInputs.of(config));
    this.isSaved = stored.isPresent();
    inputs.files().forEach(file -> stamps.put(file.name(), named.stamp(file.name())));
  }

  /** Saves the inputs, and begins to watch their files. */
  public synchronized void start() {
    look();
    if (!stamps.isEmpty() || !isSaved) {
      Thread.ofPlatform().daemon().name("input-watch").start(this::watch);
    }
  }

  private void watch() {
    try {
      long pause = LEAST_PAUSE_NANOS;
      while (!closed.await(pause, TimeUnit.NANOSECONDS)) {
        long began = System.nanoTime();
        look();
        pause = Math.max(LEAST_PAUSE_NANOS, PAUSE_PER_LOOK * (System.nanoTime() - began));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void look() {
    if (closed.getCount() == 0) {
      return;
    }
    Set<String> written =
        stamps.entrySet().stream()
            .filter(file -> !named.stamp(file.getKey()).equals(file.getValue()))
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    stamps.keySet().removeAll(written);
    inputs = inputs.without(written);
    try {
      if (!isSaved || !written.isEmpty()) {
        inputs.write(run);
      }
      isSaved = true;
    } catch (IOException e) {
      isSaved = false; // the next look tries again, and the search itself reports a full disk
    }
  }

  @Override
  public synchronized void close() {
    look();
    closed.countDown();
  }
}
