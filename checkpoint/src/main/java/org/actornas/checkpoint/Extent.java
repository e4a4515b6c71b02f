package org.actornas.checkpoint;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** The length and checksum of a prefix of an append-only file. */
public record Extent(long length, long crc32c) {
  private static final int CHUNK = 1 << 16;

  /** Measures a whole file. */
  public static Extent of(Path file) throws IOException {
    CheckedOutputStream all =
        new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
    long length = Files.copy(file, all);
    return new Extent(length, all.getChecksum().getValue());
  }

  /**
   * Checks that the first {@code length} bytes of a file match the checksum.
   *
   * @throws DamagedFileException if the file is missing, is too short, or has a different checksum
   */
  public void require(Path file) throws IOException {
    CheckedOutputStream found =
        new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
    try {
      copy(file, found);
    } catch (NoSuchFileException e) {
      throw new DamagedFileException(file, "it is missing", e);
    } catch (EOFException e) {
      throw new DamagedFileException(
          file,
          "it has %,d bytes, but had %,d at the last checkpoint"
              .formatted(Files.size(file), length),
          e);
    }
    if (found.getChecksum().getValue() != crc32c) {
      throw new DamagedFileException(
          file, "its first %,d bytes are not those of the last checkpoint".formatted(length));
    }
  }

  /** Copies the first {@code length} bytes of a file. */
  public void copy(Path file, OutputStream to) throws IOException {
    byte[] chunk = new byte[CHUNK];
    try (InputStream from = Files.newInputStream(file)) {
      for (long left = length; left > 0; ) {
        int read = from.read(chunk, 0, (int) Math.min(CHUNK, left));
        if (read < 0) {
          throw new EOFException(file + " ends " + left + " bytes too early");
        }
        to.write(chunk, 0, read);
        left -= read;
      }
    }
  }
}
