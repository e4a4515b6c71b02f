package org.actornas.search.logging;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.actornas.search.config.SearchConfig;

/**
 * Appends whole lines to a log. A full {@code core.jsonl} becomes {@code core.1.jsonl}, and the
 * older {@code core.1.jsonl} becomes {@code core.2.jsonl}. Calls block.
 *
 * <p>Logback's appender is not used, because it leaves half a line on a full disk, and then drops
 * events.
 */
public final class LogFile {
  /** A process whose log has not changed for this long counts as past. */
  private static final Duration SILENCE = Duration.ofHours(1);

  private final Path file;
  private final SearchConfig.Log bounds;
  private final Set<OpenOption> options =
      new HashSet<>(Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND));

  /**
   * @param file the log, which ends with {@code .jsonl}
   */
  public LogFile(Path file, SearchConfig.Log bounds, LinkOption... links) {
    this.file = file;
    this.bounds = bounds;
    options.addAll(List.of(links));
  }

  /** Appends all lines or none. Does nothing if the run or the node has lost its folder. */
  public void append(List<String> lines) throws IOException {
    try {
      if (!Files.isDirectory(folder())) {
        Files.createDirectory(folder());
      }
      if (file.toFile().length() >= bounds.maxFileSize()) {
        rotate();
      }
      if (Files.notExists(file)) {
        deletePastLogs();
      }
      write(lines);
    } catch (NoSuchFileException e) {
      if (Files.isDirectory(folder())) {
        throw e;
      }
    }
  }

  private Path folder() {
    return file.resolveSibling("");
  }

  private void write(List<String> lines) throws IOException {
    try (FileChannel log = FileChannel.open(file, options)) {
      long size = log.size();
      StringBuilder text = new StringBuilder(endsInsideLine(size) ? "\n" : "");
      lines.forEach(line -> text.append(line).append('\n'));
      ByteBuffer bytes = StandardCharsets.UTF_8.encode(text.toString());
      try {
        while (bytes.hasRemaining()) {
          log.write(bytes);
        }
      } catch (IOException e) {
        log.truncate(size);
        throw e;
      }
    }
  }

  /** A machine that crashes may leave a part of a line. */
  private boolean endsInsideLine(long size) throws IOException {
    if (size == 0) {
      return false;
    }
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
      log.seek(size - 1);
      return log.read() != '\n';
    }
  }

  /** Fills the first gap in the numbers, so that a repeated attempt loses no further file. */
  private void rotate() throws IOException {
    int free = 1;
    while (free < bounds.maxFiles() && Files.exists(numbered(free))) {
      free++;
    }
    for (int number = free; number > 0; number--) {
      Files.move(
          number == 1 ? file : numbered(number - 1),
          numbered(number),
          StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private Path numbered(int number) {
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.jsonl$", "");
    return file.resolveSibling("%s.%d.jsonl".formatted(name, number));
  }

  /** Each start of a worker node may have a new name. All past ones share the room of one log. */
  private void deletePastLogs() throws IOException {
    long past = System.currentTimeMillis() - SILENCE.toMillis();
    double room = (bounds.maxFiles() + 1.0) * bounds.maxFileSize();
    List<Path> newestFirst =
        RecordedLog.in(folder()).files().stream()
            .filter(other -> !current(other).equals(file))
            .filter(other -> current(other).toFile().lastModified() < past)
            .sorted(Comparator.comparingLong(other -> -other.toFile().lastModified()))
            .toList();
    for (Path other : newestFirst) {
      room -= (double) other.toFile().length();
      if (room < 0 && other.toFile().lastModified() < past) {
        var _ = other.toFile().delete(); // another user's file may have to stay
      }
    }
  }

  /** The file to which the process of a rotated file writes. */
  private static Path current(Path log) {
    return log.resolveSibling(
        String.valueOf(log.getFileName()).replaceFirst("\\.\\d{1,2}\\.jsonl$", ".jsonl"));
  }
}
