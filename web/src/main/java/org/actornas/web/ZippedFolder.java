package org.actornas.web;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Produces the ZIP file of a folder piece by piece, in constant memory. All entries begin with the
 * folder's name. Symbolic links and special files are left out.
 */
final class ZippedFolder implements Closeable {
  private static final int PIECE_BYTES = 1 << 16;

  private record Member(Path path, boolean isFolder, long size, FileTime changed) {}

  private final Path folder;
  private final List<Path> extras;
  private final List<Member> members;
  private final Iterator<Member> remaining;
  private final ByteArrayOutputStream piece = new ByteArrayOutputStream();
  private final ZipOutputStream zip = new ZipOutputStream(piece);
  private InputStream content = InputStream.nullInputStream();
  private boolean isFinished;

  /**
   * @param extras files from elsewhere to add, if they exist and the folder has none of their name
   */
  ZippedFolder(Path folder, Path... extras) throws IOException {
    this.extras = List.of(extras);
    this.folder = folder;
    this.members = list();
    this.remaining = members.iterator();
    zip.setLevel(Deflater.NO_COMPRESSION); // weights hardly shrink, and searches need the CPU
  }

  private List<Member> list() throws IOException {
    List<Member> found = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      Stream<Path> added =
          extras.stream()
              .filter(Files::isRegularFile)
              .filter(extra -> Files.notExists(inFolder(extra), NOFOLLOW_LINKS));
      for (Path path : Stream.concat(paths.sorted(), added).toList()) {
        BasicFileAttributes file =
            Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (file.isDirectory() || file.isRegularFile()) {
          found.add(new Member(path, file.isDirectory(), file.size(), file.lastModifiedTime()));
        }
      }
    }
    return found;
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
      } else if (list().equals(members)) {
        zip.finish();
        isFinished = true;
      } else {
        throw new IOException(folder + " has changed during its download");
      }
    }
    return piece.size() == 0 ? Optional.empty() : Optional.of(piece.toByteArray());
  }

  private Path inFolder(Path path) {
    return path.startsWith(folder) ? path : folder.resolve(path.getName(path.getNameCount() - 1));
  }

  private void begin(Member member) throws IOException {
    content.close();
    content =
        member.isFolder()
            ? InputStream.nullInputStream()
            : Files.newInputStream(member.path(), NOFOLLOW_LINKS);
    Path name = folder.resolveSibling("").relativize(inFolder(member.path()));
    zip.putNextEntry(
        new ZipEntry(name + (member.isFolder() ? "/" : "")).setLastModifiedTime(member.changed()));
  }

  @Override
  public void close() throws IOException {
    try (zip) {
      content.close();
    }
  }
}
