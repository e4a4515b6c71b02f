package org.actornas.programs.output;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Appends the output of one attempt to a file, up to a size limit. Of a longer output, the file
 * keeps the beginning and the end, because the end explains a failure.
 */
public final class OutputFile implements AutoCloseable {
  private static final int LONGEST_END = 1 << 20;

  private final RandomAccessFile file;
  private final long maxBytes;
  private final long start;
  private final int endLength;

  /** The last bytes of the output, in a ring that grows up to {@link #endLength}. */
  private byte[] end = new byte[0];

  private long written;

  public OutputFile(Path path, long maxBytes) throws IOException {
    this.file = new RandomAccessFile(path.toFile(), "rw");
    this.maxBytes = maxBytes;
    this.endLength = (int) Math.max(1, Math.min(maxBytes / 2, LONGEST_END));
    file.seek(file.length());
    if (file.length() > 0) {
      note("The program starts again.");
    }
    this.start = file.getFilePointer();
  }

  void write(byte[] bytes, int count) {
    long before = written;
    if (end.length < Math.min(written + count, endLength)) {
      end = Arrays.copyOf(end, (int) Math.min(2 * (written + count), endLength));
    }
    for (int from = 0; from < count; ) {
      int at = (int) (written % endLength);
      int length = Math.min(count - from, endLength - at);
      System.arraycopy(bytes, from, end, at, length);
      from += length;
      written += length;
    }
    try {
      if (before <= maxBytes) {
        file.write(bytes, 0, (int) Math.min(count, maxBytes - before));
        if (written > maxBytes) {
          file.setLength(start + maxBytes - endLength);
          note("The middle is missing. Only %d bytes are kept.".formatted(maxBytes));
        }
      }
    } catch (IOException e) {
      // If the disk is full, the file is incomplete, but the reward is still read.
    }
  }

  private void note(String text) throws IOException {
    file.write(("\n[" + text + "]\n").getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    try (file) {
      if (written > maxBytes) {
        int oldest = (int) (written % endLength);
        file.write(end, oldest, endLength - oldest);
        file.write(end, 0, oldest);
      }
    }
  }
}
