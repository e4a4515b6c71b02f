package org.actornas.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.Sha256;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;

/**
 * The snapshots that wait for their search. They are too large for a message, so they reach the
 * host through the folder of runs, which all core nodes share.
 */
record UploadedCode(Path runs, Clock clock) {
  private static final Duration KEPT = Duration.ofHours(1);

  private Path folder() {
    return runs.resolve(".uploads");
  }

  /** Saves a snapshot, and returns its version. */
  synchronized String save(byte[] archive) throws IOException {
    for (Path old : Disk.list(Files.createDirectories(folder()))) {
      if (old.toFile().lastModified() < clock.millis() - KEPT.toMillis()) {
        Files.deleteIfExists(old);
      }
    }
    CodeVersion version = CodeVersion.of(Sha256.brief(archive));
    FileChanges.unfenced().write(version.in(folder()), archive);
    return version.text();
  }

  /** Copies the snapshot that a search names into its run, from the uploads or from another run. */
  void attach(SearchConfig search, Path run) throws SearchFailedException {
    CodeVersion version = search.shipping().version();
    Path own = version.in(RunFile.CODE.in(run));
    if (version.snapshot().isEmpty()) {
      return;
    }
    try {
      Path source =
          Stream.concat(Stream.of(folder()), Disk.list(runs).stream().map(RunFile.CODE::in))
              .map(version::in)
              .filter(Files::exists)
              .findFirst()
              .orElseThrow(
                  () ->
                      new SearchFailedException(
                          SearchFailedException.Reason.CONFIGURATION,
                          "nas.run.code is %s, but the cluster has no such snapshot. nas submit and nas resume --code send one"
                              .formatted(version.text())));
      Files.createDirectories(RunFile.CODE.in(run));
      FileChanges.unfenced().write(own, Files.readAllBytes(source));
    } catch (IOException e) {
      throw LifeCycle.unwritable(run, e);
    }
  }
}
