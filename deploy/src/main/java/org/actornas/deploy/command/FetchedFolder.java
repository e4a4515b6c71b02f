package org.actornas.deploy.command;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.actornas.checkpoint.Disk;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;

/**
 * The destination of a download. Files arrive in a hidden folder on the same file system, and move
 * to the destination when all are complete. No file is ever replaced.
 */
final class FetchedFolder implements Closeable {
  private final Path target;
  private final Path staging;

  private FetchedFolder(Path target, Path staging) {
    this.target = target;
    this.staging = staging;
  }

  /** Prepares a destination, which must be missing or empty. */
  static FetchedFolder at(Path folder) throws IOException, CommandException {
    Path target = folder.toAbsolutePath();
    Path existing = target;
    while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
      existing = existing.resolveSibling("");
    }
    if (!Files.isDirectory(existing)) {
      throw new NotDirectoryException(existing.toString());
    }
    if (existing.equals(target) && !Disk.list(target).isEmpty()) {
      throw new CommandException(
          ExitCode.CONFIGURATION,
          "%s has files already. Move it away, or choose another folder by --out."
              .formatted(folder));
    }
    return new FetchedFolder(target, Files.createTempDirectory(existing, ".nas-fetch-"));
  }

  /**
   * Downloads a ZIP file, and unpacks it to the destination.
   *
   * @param top the one folder in the ZIP file
   */
  void fetch(ClusterClient client, String path, List<Map.Entry<String, String>> query, String top)
      throws IOException, CommandException, ClusterException, InterruptedException {
    Path zip = staging.resolve("download.zip");
    client.download(path, query, zip);
    try {
      unpack(zip, top);
    } catch (ZipException e) {
      throw new CommandException(
          ExitCode.UNREADABLE_RUN, "the download is damaged: " + e.getMessage(), e);
    }
  }

  private void unpack(Path download, String top) throws IOException {
    Path unpacked = Files.createDirectory(staging.resolve(top)).toRealPath();
    try (ZipFile zip = new ZipFile(download.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        Path path = unpacked.resolveSibling(entry.getName()).normalize();
        if (!path.startsWith(unpacked)) {
          throw new ZipException(entry.getName() + " is outside " + top + "/");
        }
        extract(zip, entry, path);
      }
    }
    if (Files.isDirectory(target)) {
      // the folder itself must stay, because it may be a working directory or a mount point
      for (Path file : Disk.list(unpacked)) {
        Files.move(file, target.resolve(unpacked.relativize(file)));
      }
    } else {
      createParent(target);
      Files.move(unpacked, target);
    }
  }

  private static void extract(ZipFile zip, ZipEntry entry, Path path) throws IOException {
    if (entry.isDirectory()) {
      Files.createDirectories(path);
      return;
    }
    createParent(path);
    CRC32 checksum = new CRC32();
    try (InputStream content = new CheckedInputStream(zip.getInputStream(entry), checksum)) {
      Files.copy(content, path);
    }
    if (checksum.getValue() != entry.getCrc()) {
      throw new ZipException(entry.getName() + " has a wrong checksum");
    }
    Files.setLastModifiedTime(path, entry.getLastModifiedTime());
  }

  private static void createParent(Path path) throws IOException {
    Path parent = path.resolveSibling("");
    if (!Files.isDirectory(parent)) { // createDirectories may reject a link to a folder
      Files.createDirectories(parent);
    }
  }

  @Override
  public void close() throws IOException {
    Disk.deleteAll(staging);
  }
}
