package org.actornas.web;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.actornas.checkpoint.Disk;

/**
 * Produces a ZIP file of parts of a folder piece by piece, in constant memory. Symbolic links and
 * special files are left out.
 */
final class ZippedFolder implements Closeable {
  private static final int PIECE_BYTES = 1 << 16;

  /**
   * A file or a folder, which may be missing.
   *
   * @param name its path in the ZIP file. Of two files with one name, the first counts
   * @param path its real path. If any part of the path is a link, it is left out
   * @param depth how many levels of a folder's content are included
   */
  record Portion(String name, Path path, int depth) {
    static Portion whole(String name, Path path) {
      return new Portion(name, path, Integer.MAX_VALUE);
    }
  }

  private record Member(String name, Path path, boolean isFolder, long size, FileTime changed) {}

  private final List<Portion> portions;
  private final boolean mayChange;
  private final List<Member> members;
  private final Iterator<Member> remaining;
  private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
  private final ZipOutputStream zip = new ZipOutputStream(piece);
  private InputStream content = InputStream.nullInputStream();
  private boolean isFinished;

  /**
   * @param mayChange whether files may grow or vanish during the download
   */
  ZippedFolder(List<Portion> portions, boolean mayChange) throws IOException {
    this.portions = portions;
    this.mayChange = mayChange;
    this.members = list();
    this.remaining = members.iterator();
  }

  private List<Member> list() throws IOException {
    Map<String, Member> found = new LinkedHashMap<>();
    for (Portion portion : portions) {
      add(portion, found);
    }
    return List.copyOf(found.values());
  }

  private static void add(Portion portion, Map<String, Member> found) throws IOException {
    Path path = portion.path();
    if (!TrialFolder.isReal(path)) {
      return;
    }
    try {
      BasicFileAttributes file =
          Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
      if (file.isDirectory() || file.isRegularFile()) {
        found.putIfAbsent(
            portion.name(),
            new Member(
                portion.name(), path, file.isDirectory(), file.size(), file.lastModifiedTime()));
      }
      if (file.isDirectory() && portion.depth() > 0) {
        for (Path inner : Disk.list(path).stream().sorted().toList()) {
          add(
              new Portion(portion.name() + "/" + inner.getFileName(), inner, portion.depth() - 1),
              found);
        }
      }
    } catch (NoSuchFileException e) {
      // a running program has deleted it
    }
  }

  /**
   * Returns the next bytes; empty at the end.
   *
   * @throws IOException also if the folder has changed, because its files may not belong together
   */
  Optional<byte[]> next() throws IOException {
    piece.reset();
    while (piece.size() == 0 && !isFinished) {
      byte[] bytes = content.readNBytes(PIECE_BYTES);
      if (bytes.length > 0) {
        zip.write(bytes);
      } else if (remaining.hasNext()) {
        begin(remaining.next());
      } else if (mayChange || list().equals(members)) {
        zip.finish();
        isFinished = true;
      } else {
        throw new IOException(portions.get(0).path() + " has changed during its download");
      }
    }
    return piece.size() == 0 ? Optional.empty() : Optional.of(piece.toByteArray());
  }

  private void begin(Member member) throws IOException {
    content.close();
    content = InputStream.nullInputStream();
    if (!TrialFolder.isReal(member.path())) {
      return; // it was deleted, or replaced by a link
    }
    if (!member.isFolder()) {
      content = Files.newInputStream(member.path(), NOFOLLOW_LINKS);
    }
    // weights hardly shrink, and searches need the CPU
    zip.setLevel(member.name().endsWith(".jsonl") ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
    zip.putNextEntry(
        new ZipEntry(member.name() + (member.isFolder() ? "/" : ""))
            .setLastModifiedTime(member.changed()));
  }

  @Override
  public void close() throws IOException {
    try (zip) {
      content.close();
    }
  }
}
