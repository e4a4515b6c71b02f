package org.actornas.cluster.disk;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.actornas.transfer.FreeSpace;

/**
 * The disk of a core node's folder of runs. The host saves states and logs on these threads, so
 * their delays show when it stalls. Thread-safe; no method blocks.
 */
public final class RunsDisk {
  /** The time after which a call counts as stalled. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** A disk with less free space counts as full. */
  private static final long FULL = 1 << 20;

  private final Path folder;
  private final WatchedThread searches;
  private final WatchedThread logs;
  private final WatchedThread probes;
  private volatile OptionalLong free = OptionalLong.empty();

  public RunsDisk(Path folder, LongSupplier nanoTime) {
    this.folder = folder.toAbsolutePath().normalize();
    this.searches = new WatchedThread("disk-searches", nanoTime);
    this.logs = new WatchedThread("disk-logs", nanoTime);
    this.probes = new WatchedThread("disk-probe", nanoTime);
  }

  /** The thread that reads and writes the states of searches. */
  public Executor searches() {
    return searches;
  }

  /** The thread that writes the logs of runs. */
  public Executor logs() {
    return logs;
  }

  /** Asks for the free space, so that a stall also shows on a node that writes nothing. */
  public void probe() {
    if (probes.waited().isZero()) {
      probes.execute(() -> free = FreeSpace.of(folder));
    }
  }

  /** The free bytes at the last probe. */
  public OptionalLong free() {
    return free;
  }

  /** How long the slowest call has waited for the disk. */
  public Duration waited() {
    return Collections.max(List.of(searches.waited(), logs.waited(), probes.waited()));
  }

  /** Says that the disk does not answer; empty if it does. */
  public Optional<String> stall() {
    return stall(waited());
  }

  /** Says that the state of a search cannot be saved now; empty if it can. */
  public Optional<String> stallOfSearches() {
    return stall(searches.waited());
  }

  private Optional<String> stall(Duration waited) {
    return Optional.of(
            "the disk of the folder %s has not answered for %d s"
                .formatted(folder, waited.toSeconds()))
        .filter(any -> waited.compareTo(PATIENCE) >= 0);
  }

  /** Says that the disk does not answer or is full; empty if it is in order. */
  public Optional<String> trouble() {
    return stall()
        .or(
            () ->
                Optional.of("the disk of the folder %s is full".formatted(folder))
                    .filter(any -> free.orElse(FULL) < FULL));
  }
}
