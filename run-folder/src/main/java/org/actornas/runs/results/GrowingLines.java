package org.actornas.runs.results;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.actornas.checkpoint.DamagedFileException;

/**
 * Reads the lines of a file while a search appends to it. Each call of {@link #read} parses only
 * the new lines. If the file was truncated when the search resumed, the whole file is read again.
 * Thread-safe.
 */
public final class GrowingLines<T> {
  /**
   * The number of bytes that {@link #read} checks again at the end of the part that it has already
   * parsed. A mismatch means that the file was truncated and rewritten.
   */
  private static final int COMPARED_BYTES = 4096;

  private final Path file;
  private final Function<String, T> parser;
  private final List<T> values = new ArrayList<>();
  private List<T> snapshot = List.of();
  private long end;
  private byte[] last = {};
  private boolean torn;

  /**
   * @param parser a function that parses one line. It throws {@link IllegalArgumentException} if a
   *     line is invalid
   */
  GrowingLines(Path file, Function<String, T> parser) {
    this.file = file;
    this.parser = parser;
  }

  /**
   * Returns the values of all complete lines.
   *
   * @throws DamagedFileException if a line is invalid
   */
  public synchronized List<T> read() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      if (!Arrays.equals(last, bytes(channel, end - last.length, last.length))) {
        forget();
      }
      while (channel.size() > end && readChunk(channel)) {
        // readChunk does the work
      }
      torn = channel.size() > end;
    }
    if (snapshot.size() != values.size()) {
      snapshot = List.copyOf(values);
    }
    return snapshot;
  }

  /** Whether the latest {@link #read} has left out a last line without a line feed. */
  public synchronized boolean isTorn() {
    return torn;
  }

  /**
   * Returns the values of the last complete lines, back to the first one that is not wanted. Reads
   * only the end of the file.
   *
   * @throws DamagedFileException if one of these lines is invalid
   */
  List<T> readEnd(Predicate<T> wanted) throws IOException {
    Deque<T> found = new ArrayDeque<>();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      long size = channel.size();
      for (long length = 1 << 16; ; length *= 4) {
        long start = Math.max(0, size - length);
        byte[] tail = bytes(channel, start, Math.toIntExact(size - start));
        String[] lines = new String(tail, StandardCharsets.UTF_8).split("\n", -1);
        // the last piece is no complete line, and the first may have begun earlier
        for (int i = lines.length - 2 - found.size(); i >= (start == 0 ? 0 : 1); i--) {
          T value = parser.apply(lines[i]);
          if (!wanted.test(value)) {
            return List.copyOf(found);
          }
          found.addFirst(value);
        }
        if (start == 0) {
          return List.copyOf(found);
        }
      }
    } catch (IllegalArgumentException e) {
      var _ = read(); // throws an exception that has the number of the line
      throw new DamagedFileException(file, String.valueOf(e.getMessage()), e);
    }
  }

  /** Parses the complete lines in the next chunk. Returns whether there were any. */
  private boolean readChunk(FileChannel channel) throws IOException {
    byte[] chunk = bytes(channel, end, (int) Math.min(1 << 24, channel.size() - end));
    int length = chunk.length;
    while (length > 0 && chunk[length - 1] != '\n') {
      length--;
    }
    String text = new String(chunk, 0, length, StandardCharsets.UTF_8);
    for (String line : (Iterable<String>) text.lines()::iterator) {
      try {
        values.add(parser.apply(line));
      } catch (IllegalArgumentException e) {
        int number = values.size() + 1;
        forget();
        throw new DamagedFileException(file, "line " + number + ": " + e.getMessage(), e);
      }
    }
    if (length > 0) {
      last = Arrays.copyOfRange(chunk, Math.max(0, length - COMPARED_BYTES), length);
    }
    end += length;
    return length > 0;
  }

  private void forget() {
    values.clear();
    snapshot = List.of();
    end = 0;
    last = new byte[0];
  }

  /** Reads up to {@code length} bytes at a position. */
  private static byte[] bytes(FileChannel channel, long position, int length) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(length);
    while (buffer.hasRemaining() && channel.read(buffer, position + buffer.position()) > 0) {
      // read until the buffer is full or the file ends
    }
    return Arrays.copyOf(buffer.array(), buffer.position());
  }
}
