package org.actornas.programs.output;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Reads stdout or stderr of a program to its end, saves it, and passes each line to a consumer. A
 * very long line arrives in pieces, which limits memory use.
 */
public final class ProgramOutput implements Runnable {
  static final int LONGEST_LINE = 1 << 20;
  private static final int CHUNK = 8 * 1024;

  private final InputStream stream;
  private final OutputFile file;
  private final Consumer<String> lines;
  private final AtomicLong read = new AtomicLong();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  /** The last bytes, if they may be the beginning of a control line. */
  private String undecided = "";

  /**
   * @param lines the consumer of all non-blank lines
   */
  public ProgramOutput(InputStream stream, OutputFile file, Consumer<String> lines) {
    this.stream = stream;
    this.file = file;
    this.lines = lines;
  }

  /** The number of bytes so far. */
  public long bytes() {
    return read.get();
  }

  @Override
  public void run() {
    byte[] bytes = new byte[CHUNK];
    try (file) {
      for (int count = stream.read(bytes); count >= 0; count = stream.read(bytes)) {
        read.addAndGet(count);
        take(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
      }
      pass(undecided);
    } catch (IOException e) {
      // Treat this as the end of the output. It can happen if an unkillable process holds the pipe.
    }
    endLine();
  }

  /** Keeps the control lines of {@link HeldLines} out of the file. Each character is one byte. */
  private void take(String chunk) {
    String text = undecided + chunk;
    int from = 0;
    int end = text.length();
    for (int at = text.indexOf(0); at >= 0; at = text.indexOf(0, at + 1)) {
      for (String control : HeldLines.CONTROLS) {
        if (text.startsWith(control, at) && text.startsWith("\n", at + control.length())) {
          pass(text.substring(from, at));
          endLine();
          lines.accept(control);
          from = at + control.length() + 1;
        } else if (text.regionMatches(at, control, 0, text.length() - at)) {
          end = at;
        }
      }
    }
    pass(text.substring(from, end));
    undecided = text.substring(end);
  }

  private void pass(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
    file.write(bytes, bytes.length);
    split(bytes, bytes.length);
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
