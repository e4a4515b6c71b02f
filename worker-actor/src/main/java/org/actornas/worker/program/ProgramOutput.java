package org.actornas.worker.program;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads stdout or stderr of a program to its end. Saves the output to a file, up to a size limit.
 * Passes each line to a consumer, truncated to 64 KiB to limit memory use.
 */
final class ProgramOutput implements Runnable {
  private static final int LONGEST_LINE = 64 * 1024;

  private final InputStream stream;
  private final OutputStream file;
  private final long maxBytes;
  private final Consumer<String> lines;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private long kept;
  private boolean cut;

  /**
   * @param file the file to append the output to
   * @param maxBytes the maximum number of bytes to append
   * @param lines the consumer of all non-blank lines
   */
  ProgramOutput(InputStream stream, Path file, long maxBytes, Consumer<String> lines)
      throws IOException {
    this.stream = stream;
    this.file = Files.newOutputStream(file, CREATE, APPEND);
    if (Files.size(file) > 0) {
      this.file.write("\n[The program starts again.]\n".getBytes(StandardCharsets.UTF_8));
    }
    this.maxBytes = maxBytes;
    this.lines = lines;
  }

  @Override
  public void run() {
    byte[] bytes = new byte[LONGEST_LINE];
    try (file) {
      for (int count = stream.read(bytes); count >= 0; count = stream.read(bytes)) {
        keep(bytes, count);
        split(bytes, count);
      }
    } catch (IOException e) {
      // Treat this as the end of the output. It can happen if an unkillable process holds the pipe.
    }
    endLine();
  }

  private void keep(byte[] bytes, int count) {
    if (cut) {
      return;
    }
    int fitting = (int) Math.min(count, maxBytes - kept);
    cut = fitting < count;
    kept += fitting;
    try {
      file.write(bytes, 0, fitting);
      if (cut) {
        String note = "\n[The rest is missing. Only %d bytes are kept.]\n".formatted(maxBytes);
        file.write(note.getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      cut = true; // If the disk is full, the file is truncated, but the reward is still read.
    }
  }

  /**
   * Splits the output into lines. A carriage return also ends a line, because progress bars use it.
   */
  private void split(byte[] bytes, int count) {
    int start = 0;
    for (int i = 0; i < count; i++) {
      if (bytes[i] == '\n' || bytes[i] == '\r') {
        addToLine(bytes, start, i);
        endLine();
        start = i + 1;
      }
    }
    addToLine(bytes, start, count);
  }

  private void addToLine(byte[] bytes, int start, int end) {
    line.write(bytes, start, Math.min(end - start, LONGEST_LINE - line.size()));
  }

  private void endLine() {
    String text = line.toString(StandardCharsets.UTF_8);
    line.reset();
    if (!text.isBlank()) {
      lines.accept(text);
    }
  }
}
