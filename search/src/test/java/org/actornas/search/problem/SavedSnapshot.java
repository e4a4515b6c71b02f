package org.actornas.search.problem;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.snapshots.SnapshotArchive;

/** Puts an archive into a folder of snapshots, as a core node does. */
public final class SavedSnapshot {
  private SavedSnapshot() {}

  public static CodeVersion in(Path folder, SnapshotArchive archive) throws IOException {
    CodeVersion version = CodeVersion.of(archive.write(OutputStream.nullOutputStream()));
    try (OutputStream out = Files.newOutputStream(version.in(Files.createDirectories(folder)))) {
      var _ = archive.write(out);
    }
    return version;
  }

  static CodeVersion unpackedIn(Path folder, SnapshotArchive archive) throws IOException {
    CodeVersion version = in(folder, archive);
    SnapshotArchive.install(
        version.in(folder), folder.resolve("scratch"), folder.resolve(version.snapshot()));
    return version;
  }
}
