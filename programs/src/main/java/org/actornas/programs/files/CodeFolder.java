package org.actornas.programs.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.Disk;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.snapshots.SnapshotArchive;

/**
 * A snapshot on a worker node. Links supply all that it lacks and the node has, so a program finds
 * data and environments under their usual relative paths.
 */
public final class CodeFolder {
  /** The number of folders above the project that get links too, for paths such as ../data. */
  private static final int LEVELS = 3;

  private static final String ARCHIVE = ".snapshot.zip";
  private static final String CACHE = "__pycache__";
  private static final String PACKAGE = "__init__.py";

  private final Path root;
  private final Path project;
  private final List<Path> own;

  /**
   * @param submitted the user's folder, whose name the copy keeps
   * @param own the folders of this node that supply further files, the preferred one first
   */
  public CodeFolder(Path root, Path submitted, List<Path> own) {
    this.root = root;
    this.own = own;
    Path padded =
        Path.of("/_".repeat(LEVELS), Path.of("/").resolve(submitted).normalize().toString());
    this.project =
        root.resolve(padded.subpath(padded.getNameCount() - LEVELS, padded.getNameCount()));
  }

  /** The folder that replaces the user's. */
  public Path project() {
    return project;
  }

  public boolean isUnpacked() {
    return Files.exists(root.resolve(ARCHIVE), LinkOption.NOFOLLOW_LINKS)
        && Files.isDirectory(project);
  }

  /**
   * The archive gets its name last, so that a crash leaves no incomplete code in use.
   *
   * @param data the files and folders that were sent beside the code, by their paths in the project
   */
  public void unpack(Path archive, Map<Path, Path> data) throws IOException {
    free(root);
    Path arriving = Files.createDirectories(root).resolve(ARCHIVE + ".new");
    Files.copy(archive, arriving, StandardCopyOption.REPLACE_EXISTING);
    // The time tells unpacked files from those that a program writes in the same second.
    Files.setLastModifiedTime(
        arriving, FileTime.from(Files.getLastModifiedTime(arriving).toInstant().minusSeconds(2)));
    SnapshotArchive.unpack(arriving, project, CodeVersion.MOST_BYTES);
    for (Map.Entry<Path, Path> sent : data.entrySet()) {
      Path place = project.resolve(sent.getKey());
      if (Files.notExists(place, LinkOption.NOFOLLOW_LINKS) && Files.exists(sent.getValue())) {
        Files.createDirectories(place.resolveSibling(""));
        Files.createSymbolicLink(place, sent.getValue().toAbsolutePath());
      }
    }
    Files.move(arriving, root.resolve(ARCHIVE), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Adds links to the node's files. Call it again to find data that has arrived since. */
  public void link() throws IOException {
    for (Path folder : own) {
      link(project, folder);
      for (int level = 1; level <= LEVELS; level++) {
        String up = "../".repeat(level);
        link(project.resolve(up).normalize(), folder.resolve(up).normalize());
      }
    }
  }

  private void link(Path copy, Path original) throws IOException {
    for (Path file :
        Files.isDirectory(original) && Files.isReadable(original)
            ? Disk.list(original)
            : List.<Path>of()) {
      Path place = copy.resolve(original.relativize(file));
      if (file.endsWith(CACHE)) {
        continue;
      }
      if (copy.startsWith(project)
          && Files.isDirectory(place, LinkOption.NOFOLLOW_LINKS)
          && Files.isDirectory(file)
          && !place.toFile().delete()) { // a link replaces an empty folder
        link(place, file);
      } else if (Files.notExists(place, LinkOption.NOFOLLOW_LINKS) && !hidesModule(file, place)) {
        Files.createSymbolicLink(place, file);
      }
    }
  }

  /** Whether Python would import this file or package in place of a module of the snapshot. */
  private static boolean hidesModule(Path file, Path place) {
    String name = String.valueOf(place.getFileName());
    return name.endsWith(".py")
        ? name.equals(PACKAGE)
            || Files.isDirectory(
                place.resolveSibling(name.replace(".py", "")), LinkOption.NOFOLLOW_LINKS)
        : Files.isRegularFile(place.resolveSibling(name + ".py"), LinkOption.NOFOLLOW_LINKS)
            && Files.exists(file.resolve(PACKAGE));
  }

  /** Whether a file is in the copy of a project, and not behind a link. */
  public static boolean has(Path project, Path file) {
    try {
      return file.toRealPath().startsWith(project.toRealPath());
    } catch (IOException e) {
      return false;
    }
  }

  /** Deletes a copy, except for the files that a program has written there. */
  public static void free(Path root) throws IOException {
    if (Files.notExists(root)) {
      return;
    }
    long unpacked = root.resolve(ARCHIVE).toFile().lastModified();
    Files.deleteIfExists(root.resolve(ARCHIVE));
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
        if (!Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
            || path.toFile().lastModified() == unpacked
            || path.resolveSibling("").endsWith(CACHE)) {
          path.toFile().delete(); // fails for a folder that still has files
        }
      }
    }
  }
}
