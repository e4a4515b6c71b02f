package org.actornas.text.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import org.jspecify.annotations.Nullable;

/** Adds to Java's decoder what it cannot say: the line of an invalid byte or a NUL. */
final class CheckedReader extends Reader {
  /** Stands for invalid bytes. It is the second half of a pair, so no valid text has it alone. */
  private static final char INVALID = '\uDC00';

  /** A text in another encoding has more faults than one in this many characters. */
  private static final int CHARACTERS_PER_FAULT = 10_000;

  private final String name;
  private final Charset charset;
  private final Reader decoded;
  private final boolean keepsMarks;
  private final boolean repairs;
  private char previous = ' ';
  private long line = 1;
  private long characters;
  private long beyondAscii;
  private long faults;
  private @Nullable InvalidTextException firstFault;

  CheckedReader(
      String name, InputStream bytes, Charset charset, boolean keepsMarks, boolean repairs) {
    this.name = name;
    this.charset = charset;
    this.keepsMarks = keepsMarks;
    this.repairs = repairs;
    this.decoded =
        new InputStreamReader(
            bytes,
            charset
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPLACE)
                .replaceWith(String.valueOf(INVALID)));
  }

  @Override
  public int read(char[] buffer, int offset, int length) throws IOException {
    int end = offset;
    while (end == offset && length > 0) {
      int count = decoded.read(buffer, offset, length);
      if (count < 0) {
        requireFewFaults();
        return -1;
      }
      for (int at = offset; at < offset + count; at++) {
        char c = buffer[at];
        boolean isMark = c == TextFile.BYTE_ORDER_MARK && !(keepsMarks && characters > 0);
        if (!isMark && !(c == 0 && previous == 0)) {
          buffer[end++] = checked(c);
        }
        line += c == '\r' || (c == '\n' && previous != '\r') ? 1 : 0;
        characters++;
        previous = c;
      }
    }
    return end - offset;
  }

  private char checked(char c) throws InvalidTextException {
    if (c != 0 && (c != INVALID || Character.isHighSurrogate(previous))) {
      beyondAscii += c > 0x7F ? 1 : 0;
      return c;
    }
    if (firstFault == null) {
      firstFault = new InvalidTextException(name, fault(c));
    }
    if (!repairs) {
      throw firstFault;
    }
    faults++;
    return '\uFFFD';
  }

  private String fault(char c) {
    String fault =
        c == 0
            ? "has a NUL byte. If the file is UTF-16, convert it: iconv -f UTF-16LE -t UTF-8 OLD > NEW"
            : "is not %s. If the file is Latin-1 or Windows-1252, convert it: iconv -f WINDOWS-1252 -t UTF-8 OLD > NEW. To drop a few damaged bytes, use iconv -c -f %s"
                .formatted(charset, charset);
    return "line %d %s. Unpack an archive, and save any other format as plain text"
        .formatted(line, fault);
  }

  /** A stored run has left such a file out of its folder. */
  private void requireFewFaults() throws InvalidTextException {
    if (firstFault != null && faults >= beyondAscii && faults > characters / CHARACTERS_PER_FAULT) {
      throw firstFault;
    }
  }

  @Override
  public void close() throws IOException {
    decoded.close();
  }
}
