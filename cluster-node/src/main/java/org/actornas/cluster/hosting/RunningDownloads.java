package org.actornas.cluster.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.transfer.LeaderFolder;

/** Sends snapshots to worker nodes, and tells the status how far they are. Thread-safe. */
public final class RunningDownloads {
  private static final int PIECE_BYTES = 1 << 18;

  /** A smaller download ends before anybody reads its status. */
  private static final long SHOWN_BYTES = 1 << 20;

  private record Download(String run, String node, SnapshotKind kind, long bytes, AtomicLong sent) {
    /** Counts in tenths, because nas submit --wait prints each new text. */
    String text() {
      return String.format(
          Locale.ROOT,
          "%s downloads the %s (%d %% of %,d MiB)",
          node,
          kind.label(),
          10 * sent.get() / bytes * 10,
          bytes >> 20);
    }
  }

  private final Set<Download> running = ConcurrentHashMap.newKeySet();

  /** Blocks until the archive is sent. */
  void send(String run, String node, SnapshotKind kind, Path archive, LeaderFolder.Download to)
      throws IOException {
    Download download = new Download(run, node, kind, Files.size(archive), new AtomicLong());
    running.add(download);
    try (InputStream content = Files.newInputStream(archive)) {
      OutputStream out = to.begin(download.bytes());
      byte[] piece = new byte[PIECE_BYTES];
      for (int count = content.read(piece); count >= 0; count = content.read(piece)) {
        out.write(piece, 0, count);
        download.sent().addAndGet(count);
      }
    } finally {
      running.remove(download);
    }
  }

  /** Describes the downloads of a run; empty if there is none. */
  public String describe(String run) {
    return running.stream()
        .filter(download -> download.run().equals(run) && download.bytes() >= SHOWN_BYTES)
        .map(Download::text)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
