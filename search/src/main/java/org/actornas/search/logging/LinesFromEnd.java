package org.actornas.search.logging;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/** Reads the lines of a file from the last one to the first. */
final class LinesFromEnd implements AutoCloseable {
  private static final int BLOCK_BYTES = 1 << 16;

  private final RandomAccessFile file;
  private final Deque<String> ready = new ArrayDeque<>();

  /** The part of the file before this position has not been read yet. */
  private long position;

  /** The tail of a line that begins before {@link #position}. */
  private byte[] rest = {};

  LinesFromEnd(Path path) throws IOException {
    file = new RandomAccessFile(path.toFile(), "r");
    position = file.length();
  }

  /** Returns the next line, going backwards; empty when the beginning of the file is reached. */
  Optional<String> next() throws IOException {
    while (ready.isEmpty() && position > 0) {
      readBlock();
    }
    return Optional.ofNullable(ready.pollLast());
  }

  private void readBlock() throws IOException {
    int length = (int) Math.min(BLOCK_BYTES, position);
    position -= length;
    byte[] bytes = new byte[length + rest.length];
    file.seek(position);
    file.readFully(bytes, 0, length);
    System.arraycopy(rest, 0, bytes, length, rest.length);
    int first = 0;
    while (position > 0 && first < bytes.length && bytes[first] != '\n') {
      first++;
    }
    rest = Arrays.copyOf(bytes, first);
    new String(bytes, first, bytes.length - first, StandardCharsets.UTF_8)
        .lines()
        .filter(line -> !line.isEmpty())
        .forEach(ready::addLast);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
