package org.actornas.programs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.programs.files.ProjectFiles;
import org.actornas.runs.snapshots.SnapshotArchive;

/** A folder of files for a test. */
public record Project(Path folder) {
  public Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    return Files.writeString(folder.resolve(name), text);
  }

  public Project with(String... names) throws IOException {
    for (String name : names) {
      write(name, folder.getFileName() + "'s " + name);
    }
    return this;
  }

  public void large(String name, int mebibytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(write(name, "").toFile(), "rw")) {
      file.setLength((long) mebibytes << 20);
    }
  }

  public ProjectFiles files() throws IOException {
    return new ProjectFiles(
        folder,
        file -> file.endsWith("lab.txt"),
        List.of(folder.resolve("sent")),
        List.of("--rows=given.csv", "a folder"));
  }

  public List<String> taken() throws IOException {
    return files().taken().stream().map(file -> folder.relativize(file).toString()).toList();
  }

  public byte[] archive() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    var _ = SnapshotArchive.of(folder, files().taken()).write(bytes);
    return bytes.toByteArray();
  }
}
