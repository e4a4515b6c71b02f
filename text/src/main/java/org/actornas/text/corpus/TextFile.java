package org.actornas.text.corpus;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Decodes a file in UTF-8, UTF-16 or UTF-32, which may be compressed by gzip. */
public final class TextFile {
  static final char BYTE_ORDER_MARK = '\uFEFF';

  private static final int BUFFER = 1 << 16;

  private TextFile() {}

  /** Consumes the characters of a file. */
  interface Use {
    void accept(Reader characters) throws IOException;
  }

  /** Thrown for bytes that are no text. The message names the file and the cause. */
  static final class UndecodableException extends IOException {
    UndecodableException(Path file, String fault, IOException cause) {
      super(file + " " + fault, cause);
    }
  }

  /**
   * Reads a whole file, without its byte order marks.
   *
   * @throws IOException if the file cannot be read or decoded. The message says what is wrong
   */
  public static String read(Path file) throws IOException {
    StringWriter text = new StringWriter();
    read(file, false, characters -> characters.transferTo(text));
    return text.toString();
  }

  /**
   * Passes the characters of a file to {@code use}.
   *
   * @param keepsMarks whether byte order marks after the first character stay. Joining files puts
   *     them there
   */
  static void read(Path file, boolean keepsMarks, Use use) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream bytes = unpacked(raw)) {
      Charset charset =
          Utf8.wide(start(bytes, Utf8.START)).map(Charset::forName).orElse(StandardCharsets.UTF_8);
      try {
        use.accept(new Checked(new InputStreamReader(bytes, charset.newDecoder()), keepsMarks));
      } catch (CharacterCodingException e) {
        throw new UndecodableException(file, fault(file, charset), e);
      }
    } catch (ZipException | EOFException e) {
      throw new UndecodableException(
          file, "is compressed by gzip, but is incomplete or damaged. Copy it again", e);
    }
  }

  /**
   * Whether the first bytes of a file have a NUL, and are not UTF-16 or UTF-32. Git tests the same.
   */
  static boolean isBinary(Path file) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream bytes = unpacked(raw)) {
      String start = start(bytes, BUFFER);
      return start.indexOf(0) >= 0
          && Utf8.wide(start.substring(0, Math.min(start.length(), Utf8.START))).isEmpty();
    }
  }

  /** Returns the first characters of a file. */
  static String beginning(Path file, int count) throws IOException {
    CharBuffer start = CharBuffer.allocate(count);
    read(
        file,
        false,
        characters -> {
          int read = 0;
          while (read >= 0 && start.hasRemaining()) {
            read = characters.read(start);
          }
        });
    return start.flip().toString();
  }

  private static InputStream unpacked(InputStream raw) throws IOException {
    InputStream bytes = new BufferedInputStream(raw, BUFFER);
    return start(bytes, 2).equals(Utf8.GZIP)
        ? new BufferedInputStream(new GZIPInputStream(bytes, BUFFER), BUFFER)
        : bytes;
  }

  /** Returns the first bytes of a stream, one character each, and leaves them in the stream. */
  static String start(InputStream bytes, int count) throws IOException {
    bytes.mark(count);
    String start = new String(bytes.readNBytes(count), StandardCharsets.ISO_8859_1);
    bytes.reset();
    return start;
  }

  private static String fault(Path file, Charset charset) throws IOException {
    if (!charset.equals(StandardCharsets.UTF_8)) {
      return "begins as %s, but is incomplete or continues in another encoding. Save it as UTF-8"
          .formatted(charset);
    }
    try (InputStream raw = Files.newInputStream(file);
        InputStream bytes = unpacked(raw)) {
      return Utf8.fault(bytes).orElse("has changed while it was read");
    }
  }

  /** Rejects NUL, which only binary data has, and drops byte order marks. */
  private static final class Checked extends Reader {
    private final Reader source;
    private final boolean keepsMarks;
    private boolean begun;

    Checked(Reader source, boolean keepsMarks) {
      this.source = source;
      this.keepsMarks = keepsMarks;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int end = offset;
      while (end == offset && length > 0) {
        int count = source.read(buffer, offset, length);
        if (count < 0) {
          return -1;
        }
        for (int i = offset; i < offset + count; i++) {
          char c = buffer[i];
          if (c == 0) {
            throw new MalformedInputException(1);
          }
          if (c != BYTE_ORDER_MARK || (keepsMarks && begun)) {
            buffer[end++] = c;
          }
          begun = true;
        }
      }
      return end - offset;
    }

    @Override
    public void close() throws IOException {
      source.close();
    }
  }
}
