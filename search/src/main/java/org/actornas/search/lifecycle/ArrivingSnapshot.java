package org.actornas.search.lifecycle;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Sha256;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.transfer.FolderCopier;
import org.actornas.transfer.FreeSpace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings one snapshot to a worker node. Its files stay in a folder of their own until they are
 * checked and complete. Closing deletes that folder, and after a kill the node's next process does.
 */
final class ArrivingSnapshot implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ArrivingSnapshot.class);

  /** The folder of all arrivals, in a node's folder for a run. */
  static final String FOLDER = ".arriving";

  private static final String PROCESS = UUID.randomUUID().toString();

  /** The node's disk cannot take a snapshot. */
  static final class DiskTooSmallException extends IOException {
    private static final long serialVersionUID = 1L;

    DiskTooSmallException(String message) {
      super(message);
    }
  }

  private final SnapshotKind kind;
  private final SearchConfig search;
  private final FolderCopier leader;
  private final Path folder;

  /**
   * @param work this node's folder for the run, which other nodes may share
   */
  ArrivingSnapshot(SnapshotKind kind, SearchConfig search, FolderCopier leader, Path work)
      throws IOException {
    this.kind = kind;
    this.search = search;
    this.leader = leader;
    String node = Sha256.brief(leader.node().getBytes(StandardCharsets.UTF_8));
    Path ofNode = Files.createDirectories(work.resolve(FOLDER).resolve(node));
    for (Path earlier : Disk.list(ofNode)) {
      if (!String.valueOf(earlier.getFileName()).startsWith(PROCESS)) {
        Disk.deleteAny(earlier);
      }
    }
    this.folder = Files.createTempDirectory(ofNode, PROCESS);
  }

  /**
   * Returns the checked archive, which is empty if the search has no such snapshot.
   *
   * @param run the folder that has the archive if this node shares the core node's storage
   */
  Path archive(Path run) throws IOException, SearchFailedException {
    Path own = folder.resolve("snapshot.zip");
    if (!kind.isSent(search)) {
      try (OutputStream out = Files.newOutputStream(own)) {
        var _ = new SnapshotArchive(Map.of()).write(out);
      }
      return own;
    }
    Path shared = kind.archive(search, run);
    if (Files.exists(shared)) {
      requireRoom(Files.size(shared));
      requireHash(SnapshotArchive.hash(shared));
      return shared;
    }
    requireHash(leader.download(kind.label(), (bytes, content) -> save(bytes, content, own)));
    LogEvent.SNAPSHOT_RECEIVED.log(
        LOG, kind.label(), kind.version(search).snapshot(), Files.size(own));
    return own;
  }

  private String save(long bytes, InputStream content, Path file) throws IOException {
    requireRoom(2 * bytes); // the archive and its files
    return SnapshotArchive.save(content, file, bytes);
  }

  private void requireRoom(long bytes) throws DiskTooSmallException {
    long free = FreeSpace.orUnlimited(folder);
    if (bytes > free) {
      throw new DiskTooSmallException(
          String.format(
              Locale.ROOT,
              "the search's %s needs %,d bytes in this node's run.directory, whose disk has %,d free. Make room; the node tries again by itself",
              kind.label(),
              bytes,
              free));
    }
  }

  private void requireHash(String hash) throws SearchFailedException {
    if (!hash.equals(kind.version(search).snapshot())) {
      throw new SearchFailedException(SearchFailedException.Reason.FILES, kind.damage(search));
    }
  }

  /** A new folder in which the archive can be unpacked. */
  Path scratch() {
    return folder.resolve("files");
  }

  @Override
  public void close() throws IOException {
    Disk.deleteAny(folder);
  }
}
