package org.actornas.search.problem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.actornas.programs.files.CodeFolder;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.config.SearchConfig;
import org.slf4j.LoggerFactory;

/**
 * The folder in which a Python strategy runs: the start folder, or a core node's snapshot of it.
 */
final class StrategyFolder {
  private final SearchConfig config;
  private final Path start;
  private final String snapshot;

  /** It is outside the run's folder, whose files everybody can download. */
  private final Path copy;

  StrategyFolder(SearchConfig config) {
    this.config = config;
    this.start = config.evaluation().program().folders().start().toAbsolutePath();
    this.snapshot = config.workers().comeAndGo() ? config.shipping().version().snapshot() : "";
    var node = config.cluster().address();
    this.copy =
        config
            .run()
            .directory()
            .toAbsolutePath()
            .resolve(
                ".work/strategy-%s-%s-%s".formatted(config.run().id(), node.host(), node.port()));
  }

  /** Unpacks the run's snapshot, if it has one, and returns the folder. */
  Path open(Path run) throws IOException {
    if (snapshot.isEmpty()) {
      return config.workers().comeAndGo() || !Files.isDirectory(start)
          ? new StartFolder(config).onNode()
          : start;
    }
    Path archive = SnapshotKind.CODE.archive(config, run);
    if (!SnapshotArchive.hash(archive).equals(snapshot)) {
      throw new IOException(SnapshotKind.CODE.damage(config));
    }
    CodeFolder code = new CodeFolder(copy, start, new StartFolder(config).besideSnapshot());
    code.unpack(archive, Map.of());
    code.link();
    return code.project();
  }

  /** Lets an absolute path of the user's project name the file in this folder. */
  String file(String path) {
    return Path.of(path).startsWith(start) ? start.relativize(Path.of(path)).toString() : path;
  }

  /** Deletes the snapshot, except for the files that the strategy has written. */
  void close() {
    try {
      CodeFolder.free(copy);
    } catch (IOException e) {
      LogEvent.FOLDER_NOT_TIDIED.log(
          LoggerFactory.getLogger(StrategyFolder.class), copy, e.toString());
    }
  }
}
