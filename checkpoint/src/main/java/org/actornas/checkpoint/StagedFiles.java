package org.actornas.checkpoint;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * Replaces files that belong together, either all or none. They are first written to a hidden
 * folder, so a full disk shows before any old file changes. Other files of the folder stay.
 */
public final class StagedFiles {
  private static final String STAGING = ".nas-partial";

  private final Path folder;
  private final Path fresh;
  private final Path old;

  /** The renames so far, the latest first. */
  private final Deque<Rename> renames = new ArrayDeque<>();

  private record Rename(Path from, Path to) {}

  /** Writes the new files into an empty folder. */
  @FunctionalInterface
  public interface Writer {
    void writeInto(Path empty) throws IOException;
  }

  private StagedFiles(Path folder) {
    this.folder = folder;
    this.fresh = folder.resolve(STAGING).resolve("new");
    this.old = folder.resolve(STAGING).resolve("old");
  }

  /**
   * Writes files into a folder, which is created if necessary.
   *
   * @param marker the name of the file that shows readers that all files are complete. It leaves
   *     first and comes last, so a kill among the renames cannot leave a mixture that looks whole
   */
  public static void write(Path folder, String marker, Writer writer) throws IOException {
    if (!Files.isDirectory(folder)) { // createDirectories may reject a link to a folder
      Files.createDirectories(folder);
    }
    Path staging = folder.resolve(STAGING);
    Disk.deleteAny(staging); // a killed process has left it
    try {
      StagedFiles staged = new StagedFiles(folder);
      writer.writeInto(Files.createDirectories(staged.fresh));
      staged.install(Path.of(marker));
    } finally {
      Disk.deleteAny(staging);
    }
  }

  private void install(Path marker) throws IOException {
    List<Path> names;
    try (Stream<Path> all = Files.walk(fresh)) {
      names =
          all.filter(Files::isRegularFile)
              .map(fresh::relativize)
              .sorted(Comparator.comparing(marker::equals))
              .toList();
    }
    for (Path name : names) {
      prepare(name);
    }
    try {
      for (Path name : names.reversed()) {
        if (Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
          rename(folder.resolve(name), old.resolve(name));
        }
      }
      for (Path name : names) {
        rename(fresh.resolve(name), folder.resolve(name));
      }
    } catch (IOException e) {
      for (Rename rename : renames) {
        Files.move(rename.to(), rename.from());
      }
      throw e;
    }
    Disk.local().forceNames(folder.toAbsolutePath());
  }

  /** Does all that may need space on the disk. */
  private void prepare(Path name) throws IOException {
    Path target = folder.resolve(name);
    if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileSystemException(target.toString(), null, "Is a directory");
    }
    try (FileChannel file = FileChannel.open(fresh.resolve(name))) {
      file.force(true);
    }
    Files.createDirectories(old.resolve(name).resolveSibling(""));
    if (!Files.isDirectory(target.toAbsolutePath().resolveSibling(""))) {
      Files.createDirectories(target.resolveSibling(""));
    }
  }

  private void rename(Path from, Path to) throws IOException {
    Files.move(from, to);
    renames.push(new Rename(from, to));
  }
}
