package org.actornas.cluster.hosting;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.problem.SnapshotKind;
import org.actornas.transfer.FreeSpace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshots that wait for their search. They are too large for a message, so they reach the
 * host through the folder of runs, which all core nodes share. Calls block.
 */
public record Uploads(Path runs, Clock clock) {
  private static final Logger LOG = LoggerFactory.getLogger(Uploads.class);

  private static final Duration KEPT = Duration.ofHours(1);

  /** The ending of files and folders that are still being written. */
  private static final String INCOMPLETE = ".part";

  /** An incomplete upload that has not changed for this long belongs to a dead process. */
  private static final Duration ABANDONED = Duration.ofMinutes(10);

  /** A snapshot may take a third of the free space: its unpacked files and checkpoints follow. */
  private static final int SHARE = 3;

  private Path folder() {
    return runs.resolve(".uploads");
  }

  private static Path incomplete(Path folder) throws IOException {
    return Files.createDirectories(folder).resolve(UUID.randomUUID() + INCOMPLETE);
  }

  private long room() throws IOException {
    return FreeSpace.orUnlimited(Files.createDirectories(folder())) / SHARE;
  }

  /** Says why this node cannot take files of this size; empty if it can. */
  public Optional<String> refusal(long bytes) throws IOException {
    long room = room();
    if (bytes <= Math.min(room, SnapshotArchive.MOST_BYTES)) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the files have %,d bytes, and the cluster takes at most %s",
            bytes,
            bytes > SnapshotArchive.MOST_BYTES
                ? (SnapshotArchive.MOST_BYTES >> 30) + " GiB"
                : String.format(
                    Locale.ROOT, "%,d now, a third of the free space in %s", room, runs)));
  }

  /** Saves a snapshot, and returns its version. */
  public String save(InputStream archive) throws IOException {
    Path arriving = incomplete(folder());
    try {
      CodeVersion version = CodeVersion.of(SnapshotArchive.save(archive, arriving, room()));
      Disk.local().move(arriving, version.in(folder()));
      Disk.local().forceNames(folder());
      return version.text();
    } finally {
      Files.deleteIfExists(arriving);
    }
  }

  /** Deletes the uploads that no search has to find any more. Runs have their own copies. */
  public void sweep() {
    try {
      for (Path old : Files.isDirectory(folder()) ? Disk.list(folder()) : List.<Path>of()) {
        Duration kept = old.toString().endsWith(INCOMPLETE) ? ABANDONED : KEPT;
        if (old.toFile().lastModified() < clock.millis() - kept.toMillis()) {
          Disk.deleteAny(old);
        }
      }
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(LOG, folder(), e.toString());
    }
  }

  /** The names of the files and folders in which a run keeps its snapshots. */
  public static List<String> snapshotsOf(Path run) throws IOException {
    List<String> names = new ArrayList<>();
    for (SnapshotKind kind : SnapshotKind.values()) {
      if (Files.isDirectory(kind.in(run))) {
        Disk.list(kind.in(run)).forEach(file -> names.add(String.valueOf(file.getFileName())));
      }
    }
    return names;
  }

  /** Deletes the {@linkplain #snapshotsOf snapshots of a run}. Other runs have their own copies. */
  public void delete(List<String> names) throws IOException {
    for (String name : names) {
      Disk.deleteAny(folder().resolve(name));
    }
  }

  /**
   * Unpacks the text that a new search names, so that it can be checked. Returns the folder of
   * texts.
   */
  public Path staging(SearchConfig search) throws SearchFailedException {
    try {
      if (SnapshotKind.TEXT.isSent(search)) {
        SnapshotArchive.install(
            source(SnapshotKind.TEXT, search, folder()), incomplete(folder()), staged(search));
      }
      return folder();
    } catch (IOException e) {
      throw LifeCycle.unwritable(folder(), e);
    }
  }

  private Path staged(SearchConfig search) {
    return folder().resolve(SnapshotKind.TEXT.version(search).snapshot());
  }

  /** Gives a run the snapshots that its search names, from the uploads or from another run. */
  public void attach(SearchConfig search, Path run) throws SearchFailedException {
    try {
      for (SnapshotKind kind : SnapshotKind.values()) {
        if (kind.isSent(search)) {
          share(source(kind, search, kind.in(run)), kind.archive(search, run));
        }
      }
      Path text = SnapshotKind.TEXT.unpacked(search, run);
      if (SnapshotKind.TEXT.isSent(search) && !staged(search).toFile().renameTo(text.toFile())) {
        SnapshotArchive.install(
            SnapshotKind.TEXT.archive(search, run), incomplete(SnapshotKind.TEXT.in(run)), text);
      }
    } catch (IOException e) {
      throw LifeCycle.unwritable(run, e);
    }
  }

  /** Finds an archive. An upload comes first, because it may replace a damaged one. */
  private Path source(SnapshotKind kind, SearchConfig search, Path preferred)
      throws IOException, SearchFailedException {
    return Stream.concat(Stream.of(folder(), preferred), Disk.list(runs).stream().map(kind::in))
        .map(kind.version(search)::in)
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(
            () ->
                new SearchFailedException(
                    SearchFailedException.Reason.CONFIGURATION,
                    "%s is %s, but the cluster has no such snapshot. %s"
                        .formatted(
                            kind.key(),
                            kind.version(search).text(),
                            kind == SnapshotKind.TEXT
                                ? "nas submit sends one"
                                : "nas submit and nas resume --code send one")));
  }

  /** Gives an archive a further name, so that the searches of a study need its space only once. */
  private static void share(Path source, Path target) throws IOException {
    if (Files.exists(target) && Files.isSameFile(source, target)) {
      return;
    }
    Path arriving = incomplete(target.resolveSibling(""));
    try {
      try {
        Files.createLink(arriving, source);
      } catch (IOException | UnsupportedOperationException noLinks) {
        try (InputStream content = Files.newInputStream(source)) {
          var _ = SnapshotArchive.save(content, arriving, Long.MAX_VALUE);
        }
      }
      Disk.local().move(arriving, target);
      Disk.local().forceNames(target.resolveSibling(""));
    } finally {
      Files.deleteIfExists(arriving);
    }
  }
}
