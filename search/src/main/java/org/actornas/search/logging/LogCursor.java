package org.actornas.search.logging;

import static java.util.stream.Collectors.joining;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * How far a follower has read each file of a log. Positions find the lines that times would miss,
 * such as those of a node that was cut off. A file is known by its first line, because rotation
 * changes its name.
 */
final class LogCursor {
  private static final String START = "at";
  private static final int RADIX = Character.MAX_RADIX;

  /** The bytes of a first line that identify a file. They include its time. */
  private static final int HEAD = 4096;

  /** The end of the last line that was read, by the hash of the file's first line. */
  private final Map<Integer, Long> ends = new TreeMap<>();

  private LogCursor() {}

  /** Returns a cursor behind all whole lines. */
  static LogCursor atEnd(List<Path> files) throws IOException {
    LogCursor cursor = new LogCursor();
    for (Path file : files) {
      open(
          file,
          (log, first) -> {
            long end = log.length();
            do {
              log.seek(--end);
            } while (log.read() != '\n' && end > 0);
            cursor.ends.put(first.hashCode(), end + 1);
          });
    }
    return cursor;
  }

  /**
   * Reads a {@link #text}.
   *
   * @throws IllegalArgumentException if it is none
   */
  static LogCursor parse(String text) {
    if (!text.matches(START + "[-._0-9a-z]*")) {
      throw new IllegalArgumentException("cursor is invalid; expected that of an earlier answer");
    }
    LogCursor cursor = new LogCursor();
    for (String file : text.substring(START.length()).split("_", -1)) {
      int dot = file.indexOf('.');
      if (dot > 0) {
        cursor.ends.put(
            Integer.parseInt(file.substring(0, dot), RADIX),
            Math.max(0, Long.parseLong(file.substring(dot + 1), RADIX)));
      }
    }
    return cursor;
  }

  String text() {
    return ends.entrySet().stream()
        .map(
            end ->
                "_"
                    + Integer.toString(end.getKey(), RADIX)
                    + "."
                    + Long.toString(end.getValue(), RADIX))
        .collect(joining("", START, ""));
  }

  /** Whether this cursor has read files, but none of those that another one knows. */
  boolean isStrangerTo(LogCursor other) {
    return !ends.isEmpty() && ends.keySet().stream().noneMatch(other.ends::containsKey);
  }

  /**
   * Moves over the new lines of a file.
   *
   * @param reader takes a line, and returns whether it wants another one
   */
  void advance(Path file, Predicate<String> reader) throws IOException {
    open(
        file,
        (log, first) -> {
          long end = ends.getOrDefault(first.hashCode(), 0L);
          log.seek(end);
          InputStream rest = new BufferedInputStream(new FileInputStream(log.getFD()));
          ByteArrayOutputStream line = new ByteArrayOutputStream();
          boolean wantsMore = true;
          for (int next = rest.read(); next >= 0 && wantsMore; next = rest.read()) {
            line.write(next);
            if (next == '\n') {
              end += line.size();
              wantsMore = reader.test(line.toString(StandardCharsets.UTF_8));
              line.reset();
            }
          }
          ends.put(first.hashCode(), end);
        });
  }

  /** The first line of each file that has one. A very long line is cut. */
  static List<String> firstLines(List<Path> files) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : files) {
      open(file, (log, first) -> lines.add(first));
    }
    return lines;
  }

  private interface LogAction {
    void read(RandomAccessFile log, String firstLine) throws IOException;
  }

  /** Reads a file, unless it has no whole line yet. */
  private static void open(Path file, LogAction reading) throws IOException {
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
      Optional<String> first = firstLine(log);
      if (first.isPresent()) {
        reading.read(log, first.get());
      }
    } catch (FileNotFoundException e) {
      // It has just been rotated, and the next call finds it under its new name.
    }
  }

  private static Optional<String> firstLine(RandomAccessFile log) throws IOException {
    byte[] head = new byte[(int) Math.min(HEAD, log.length())];
    log.readFully(head);
    String text = new String(head, StandardCharsets.UTF_8);
    int end = text.indexOf('\n');
    return end >= 0
        ? Optional.of(text.substring(0, end))
        : Optional.of(text).filter(any -> head.length == HEAD);
  }
}
