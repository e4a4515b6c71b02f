package org.actornas.runs.snapshots;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Sha256;
import org.actornas.runs.CodeVersion;

/**
 * A snapshot of code, text or data as a ZIP file. The same files give the same bytes, so their hash
 * names the version. All methods stream, because a snapshot can be larger than the heap.
 *
 * @param entries the files and empty folders, by their names in the archive
 */
public record SnapshotArchive(Map<String, Path> entries) {

  /** The most bytes that the files of a text or of data may have together. */
  public static final long MOST_BYTES = 4L << 30;

  /** The comment of an entry, because Java writes no permissions. */
  private static final String EXECUTABLE = "executable";

  private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);
  private static final int BUFFER_BYTES = 1 << 18;

  /** A sender waits for its answer until all is on disk, so only this much may be pending. */
  private static final long UNFORCED_BYTES = 64L << 20;

  /** Names each file by its path within a project. */
  public static SnapshotArchive of(Path project, List<Path> files) {
    Map<String, Path> entries = new LinkedHashMap<>();
    files.forEach(file -> entries.put(project.relativize(file).toString(), file));
    return new SnapshotArchive(entries);
  }

  /** The size of the files. */
  public long bytes() {
    return entries.values().stream()
        .filter(Files::isRegularFile)
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /** Whether the files are compressed. For more, that would take longer than sending them. */
  public boolean isSmall() {
    return bytes() <= CodeVersion.MOST_BYTES;
  }

  /** Writes the archive, and returns its hash. Leaves the stream open. */
  public String write(OutputStream out) throws IOException {
    MessageDigest digest = Sha256.digest();
    ZipOutputStream zip = new WideZip(new DigestOutputStream(out, digest));
    zip.setLevel(isSmall() ? Deflater.DEFAULT_COMPRESSION : Deflater.NO_COMPRESSION);
    byte[] buffer = new byte[BUFFER_BYTES];
    for (Map.Entry<String, Path> named : entries.entrySet()) {
      Path file = named.getValue();
      ZipEntry entry = new ZipEntry(named.getKey() + (Files.isDirectory(file) ? "/" : ""));
      entry.setTimeLocal(TIME);
      entry.setComment(Files.isExecutable(file) ? EXECUTABLE : "");
      zip.putNextEntry(entry);
      if (!entry.isDirectory()) {
        try (InputStream content = Files.newInputStream(file)) {
          copy(content, zip, Long.MAX_VALUE, buffer);
        }
      }
    }
    zip.finish();
    zip.flush();
    return Sha256.brief(digest);
  }

  /** Writes large pieces. Java's own have 512 bytes. */
  private static final class WideZip extends ZipOutputStream {
    WideZip(OutputStream out) {
      super(new BufferedOutputStream(out, BUFFER_BYTES));
      buf = new byte[BUFFER_BYTES];
    }
  }

  /** Copies up to {@code most} bytes, and returns their number. */
  private static long copy(InputStream in, OutputStream out, long most, byte[] buffer)
      throws IOException {
    long copied = 0;
    int count;
    do {
      count = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, most - copied));
      out.write(buffer, 0, count);
      copied += count;
    } while (count > 0);
    return copied;
  }

  /**
   * Writes an arriving archive to a new file and forces it to disk. Returns its hash.
   *
   * @throws IOException also if it has more than {@code most} bytes. The caller deletes the file
   */
  public static String save(InputStream archive, Path file, long most) throws IOException {
    MessageDigest digest = Sha256.digest();
    byte[] buffer = new byte[BUFFER_BYTES];
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      OutputStream out = new DigestOutputStream(Channels.newOutputStream(channel), digest);
      while (copy(archive, out, UNFORCED_BYTES, buffer) > 0) {
        if (channel.size() > most) {
          throw new IOException("there is room for only %d bytes".formatted(most));
        }
        channel.force(true);
      }
    }
    return Sha256.brief(digest);
  }

  /** Returns the hash of a saved archive. */
  public static String hash(Path archive) throws IOException {
    MessageDigest digest = Sha256.digest();
    try (InputStream content = new DigestInputStream(Files.newInputStream(archive), digest)) {
      copy(content, OutputStream.nullOutputStream(), Long.MAX_VALUE, new byte[BUFFER_BYTES]);
    }
    return Sha256.brief(digest);
  }

  /**
   * Unpacks text or data into a folder that appears only when it is complete, unless it exists.
   * Other nodes may do the same at the same time.
   *
   * @param scratch a new folder on the same disk
   */
  public static void install(Path archive, Path scratch, Path folder) throws IOException {
    if (Files.exists(folder)) {
      return;
    }
    try {
      // the rules of a repository around the node's folder must not hide any of these files
      Path first =
          Files.writeString(Files.createDirectories(scratch).resolve(".gitignore"), "!*\n");
      unpack(archive, scratch, MOST_BYTES);
      if (Files.notExists(first)) {
        throw new IOException(scratch + " was deleted while it was filled");
      }
      Files.createDirectories(folder.resolveSibling(""));
      Files.move(scratch, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      if (Files.notExists(folder)) {
        throw e;
      }
    } finally {
      Disk.deleteAny(scratch);
    }
  }

  /**
   * Unpacks into a new folder. Creates no link, and gives each file the time of the archive.
   *
   * @param most the most bytes that the files may have together
   */
  public static void unpack(Path archive, Path into, long most) throws IOException {
    Path folder = Files.createDirectories(into).toAbsolutePath().normalize();
    byte[] buffer = new byte[BUFFER_BYTES];
    long room = most;
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path file = folder.resolve(entry.getName()).normalize();
        if (!file.startsWith(folder)) {
          throw new ZipException(entry.getName() + " is outside the snapshot's folder");
        }
        Files.createDirectories(entry.isDirectory() ? file : file.resolveSibling(""));
        if (entry.isDirectory()) {
          continue;
        }
        if (Files.exists(file)) { // a program has changed the file before a resume
          Files.move(file, Path.of(file + "." + file.toFile().lastModified()));
        }
        try (InputStream content = zip.getInputStream(entry);
            OutputStream out = Files.newOutputStream(file)) {
          room -= copy(content, out, room + 1, buffer);
        }
        if (room < 0) {
          Files.delete(file);
          throw new ZipException(entry.getName() + " is beyond the limit of a snapshot");
        }
        Files.setLastModifiedTime(file, Files.getLastModifiedTime(archive));
        file.toFile().setExecutable(EXECUTABLE.equals(entry.getComment()));
      }
    }
  }
}
