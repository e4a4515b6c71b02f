package org.actornas.programs.files;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.actornas.runs.CodeVersion;

/**
 * A snapshot as a ZIP file. The same files give the same bytes, so their hash names the version.
 */
public final class CodeArchive {
  /** The comment of an entry, because Java writes no permissions. */
  private static final String EXECUTABLE = "executable";

  private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

  private CodeArchive() {}

  /** Names each file by its path within a project. */
  public static Map<String, Path> entries(Path project, List<Path> files) {
    Map<String, Path> entries = new LinkedHashMap<>();
    files.forEach(file -> entries.put(project.relativize(file).toString(), file));
    return entries;
  }

  public static byte[] of(Path project, List<Path> files) throws IOException {
    return of(entries(project, files));
  }

  public static byte[] of(Map<String, Path> entries) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, Path> named : entries.entrySet()) {
        Path file = named.getValue();
        ZipEntry entry = new ZipEntry(named.getKey() + (Files.isDirectory(file) ? "/" : ""));
        entry.setTimeLocal(TIME);
        entry.setComment(Files.isExecutable(file) ? EXECUTABLE : "");
        zip.putNextEntry(entry);
        if (!entry.isDirectory()) {
          Files.copy(file, zip);
        }
      }
    }
    return bytes.toByteArray();
  }

  /** Unpacks into a new folder. Creates no link, and gives each file the time of the archive. */
  public static void unpack(Path archive, Path into) throws IOException {
    Path folder = Files.createDirectories(into).toAbsolutePath().normalize();
    long room = CodeVersion.MOST_BYTES;
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        Path file = folder.resolve(entry.getName()).normalize();
        byte[] content = zip.getInputStream(entry).readNBytes((int) room + 1);
        room -= content.length;
        if (room < 0 || !file.startsWith(folder)) {
          throw new ZipException(
              "%s is %s"
                  .formatted(
                      entry.getName(),
                      room < 0
                          ? "beyond the limit of a snapshot"
                          : "outside the snapshot's folder"));
        }
        Files.createDirectories(entry.isDirectory() ? file : file.resolveSibling(""));
        if (!entry.isDirectory()) {
          if (Files.exists(file)) { // a program has changed the file before a resume
            Files.move(file, Path.of(file + "." + file.toFile().lastModified()));
          }
          Files.setLastModifiedTime(Files.write(file, content), Files.getLastModifiedTime(archive));
          file.toFile().setExecutable(EXECUTABLE.equals(entry.getComment()));
        }
      }
    }
  }
}
