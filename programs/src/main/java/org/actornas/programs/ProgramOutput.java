package org.actornas.programs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * Reads stdout or stderr of a program to its end, saves it, and passes each line to a consumer. A
 * very long line arrives in pieces, which limits memory use.
 */
final class ProgramOutput implements Runnable {
  static final int LONGEST_LINE = 1 << 20;
  private static final int CHUNK = 8 * 1024;

  private final InputStream stream;
  private final OutputFile file;
  private final Consumer<String> lines;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /**
   * @param lines the consumer of all non-blank lines
   */
  ProgramOutput(InputStream stream, OutputFile file, Consumer<String> lines) {
    this.stream = stream;
    this.file = file;
    this.lines = lines;
  }

  @Override
  public void run() {
    byte[] bytes = new byte[CHUNK];
    try (file) {
      for (int count = stream.read(bytes); count >= 0; count = stream.read(bytes)) {
        file.write(bytes, count);
        split(bytes, count);
      }
    } catch (IOException e) {
      // Treat this as the end of the output. It can happen if an unkillable process holds the pipe.
    }
    endLine();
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
    if (line.size() + end - start > LONGEST_LINE) {
      endLine();
    }
    line.write(bytes, start, end - start);
  }

  private void endLine() {
    String text = line.toString(StandardCharsets.UTF_8);
    line.reset();
    if (!text.isBlank()) {
      lines.accept(text);
    }
  }
}
