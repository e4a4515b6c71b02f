package org.actornas.transfer;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UTFDataFormatException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The form in which a folder is copied. */
public final class FolderArchive {

  /** With its own buffer of 512 bytes, a ZIP stream would write more slowly than a disk. */
  private static final int PIECE = 1 << 16;

  private FolderArchive() {}

  /** The regular files in a folder and below it. */
  public static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)).toList();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Writes some files of a folder, and more that are not on disk. Closes the stream only on
   * success, which marks it as complete.
   */
  static void write(
      Path folder,
      List<Path> files,
      Map<String, FolderShelf.Content> more,
      OutputStream out,
      Runnable sent)
      throws IOException {
    ZipOutputStream zip =
        new ZipOutputStream(out) {
          {
            buf = new byte[PIECE];
          }

          @Override
          public synchronized void write(byte[] bytes, int from, int count) throws IOException {
            super.write(bytes, from, count);
            sent.run();
          }
        };
    zip.setLevel(Deflater.NO_COMPRESSION); // weights cannot be compressed much
    for (Path file : files) {
      zip.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
      try (InputStream in = Files.newInputStream(file)) {
        byte[] piece = new byte[PIECE];
        for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
          zip.write(piece, 0, count);
        }
      }
    }
    for (Map.Entry<String, FolderShelf.Content> file : more.entrySet()) {
      zip.putNextEntry(new ZipEntry(file.getKey()));
      file.getValue().writeTo(zip);
    }
    zip.close();
  }

  /** Unpacks the files, and closes the stream. */
  static void read(InputStream in, Path into) throws IOException {
    read(in, into, Map.of());
  }

  static void read(InputStream in, Path into, Map<String, FolderShelf.Reader> readers)
      throws IOException {
    Path folder = into.toAbsolutePath();
    try (ZipInputStream zip = new ZipInputStream(in)) {
      try {
        for (ZipEntry file = zip.getNextEntry(); file != null; file = zip.getNextEntry()) {
          Path target = folder.resolve(file.getName());
          if (!target.normalize().startsWith(folder.normalize())) {
            throw new ProtocolException("a copied file is outside its folder: " + file.getName());
          }
          Files.createDirectories(target.resolveSibling(""));
          FolderShelf.Reader reader =
              readers.getOrDefault(file.getName(), bytes -> Files.copy(bytes, target));
          try {
            reader.readFrom(zip);
          } catch (RuntimeException | UTFDataFormatException e) {
            zip.closeEntry(); // the checksum tells whether damaged bytes have confused the reader
            throw e;
          }
        }
        // The index follows. Closing a socket with unread bytes would reset its connection.
        in.transferTo(OutputStream.nullOutputStream());
      } catch (EOFException e) {
        // A broken connection throws again, whereas a copy that is too short has simply ended.
        var _ = in.read();
        throw new ZipException("the copy is incomplete");
      }
    }
  }
}
