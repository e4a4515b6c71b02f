package org.actornas.text.file;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Decodes a file in UTF-8, UTF-16 or UTF-32, which may be compressed by gzip. */
public final class TextFile {
  public static final char BYTE_ORDER_MARK = '\uFEFF';

  /** The number of bytes or characters that are read at once. */
  public static final int BUFFER = 1 << 16;

  private TextFile() {}

  /** Consumes the characters of a file. */
  public interface Use {
    void accept(BufferedReader characters) throws IOException;
  }

  /**
   * Reads a whole file, without its byte order marks.
   *
   * @throws IOException if the file cannot be read or decoded. The message says what is wrong
   */
  public static String read(Path file) throws IOException {
    StringWriter text = new StringWriter();
    read(file, false, Optional.empty(), characters -> characters.transferTo(text));
    return text.toString();
  }

  /**
   * Passes the characters of a file to {@code use}.
   *
   * @param keepsMarks whether byte order marks after the first character stay. Joining files puts
   *     them there
   * @param repairs receives a warning if a few invalid bytes have been replaced; empty to reject
   *     them
   */
  public static void read(
      Path file, boolean keepsMarks, Optional<Consumer<String>> repairs, Use use)
      throws IOException {
    String name = file.toString();
    try (InputStream raw = Files.newInputStream(file);
        InputStream bytes = unpacked(raw)) {
      List<String> warnings = new ArrayList<>();
      RepairingReader reader =
          reader(name, bytes, start(bytes, Utf8.START), keepsMarks, warnings::add);
      use.accept(new BufferedReader(reader, BUFFER));
      if (!warnings.isEmpty() && (repairs.isEmpty() || !reader.hasFewFaults())) {
        throw new InvalidTextException(name, fault(file));
      }
      repairs.ifPresent(warnings::forEach);
    } catch (ZipException | EOFException e) {
      throw damagedGzip(name, e);
    }
  }

  /**
   * Passes the characters of a stream to {@code use} as they arrive, and closes it. Any number of
   * invalid bytes are replaced, unless the stream begins as binary data.
   *
   * @param repairs receives a warning at the first invalid byte
   */
  public static void follow(
      String name, InputStream in, boolean keepsMarks, Consumer<String> repairs, Use use)
      throws IOException {
    try (Begun raw = Begun.of(in);
        Begun bytes =
            raw.start.startsWith(Utf8.GZIP) ? Begun.of(new GZIPInputStream(raw, BUFFER)) : raw) {
      use.accept(new BufferedReader(reader(name, bytes, bytes.start, keepsMarks, repairs), BUFFER));
    } catch (ZipException | EOFException e) {
      throw damagedGzip(name, e);
    }
  }

  private static RepairingReader reader(
      String name, InputStream bytes, String start, boolean keepsMarks, Consumer<String> repairs) {
    Charset charset = Utf8.wide(start).map(Charset::forName).orElse(StandardCharsets.UTF_8);
    return new RepairingReader(
        bytes,
        charset,
        keepsMarks,
        (line, value) -> {
          Optional<String> fault =
              charset.equals(StandardCharsets.UTF_8)
                  ? Utf8.binary(start)
                  : Optional.of(
                      "begins as %s, but is incomplete or continues in another encoding. Save it as UTF-8"
                          .formatted(charset));
          if (fault.isPresent()) {
            throw new InvalidTextException(
                name, fault.get(), charset.equals(StandardCharsets.UTF_8));
          }
          repairs.accept(
              "%s line %d has the byte 0x%02X, which is not UTF-8 text. All such bytes are read as U+FFFD."
                  .formatted(name, line, value));
        });
  }

  private static InvalidTextException damagedGzip(String name, IOException cause) {
    return new InvalidTextException(
        name, "is compressed by gzip, but is incomplete or damaged. Copy it again", cause);
  }

  /**
   * Whether the first bytes of a file have a NUL, and are not UTF-16 or UTF-32. Git tests the same.
   */
  public static boolean isBinary(Path file) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream bytes = unpacked(raw)) {
      String start = start(bytes, BUFFER);
      return start.indexOf(0) >= 0
          && Utf8.wide(start.substring(0, Math.min(start.length(), Utf8.START))).isEmpty();
    }
  }

  /** Returns the first characters of a file. */
  public static String beginning(Path file) throws IOException {
    StringBuilder start = new StringBuilder();
    follow(
        file.toString(),
        Files.newInputStream(file),
        false,
        repair -> {},
        characters -> start.append(beginning(characters)));
    return start.toString();
  }

  /** Returns the first {@link #BUFFER} characters, and leaves them in the reader. */
  public static String beginning(BufferedReader characters) throws IOException {
    CharBuffer start = CharBuffer.allocate(BUFFER);
    characters.mark(BUFFER);
    int read = 0;
    while (read >= 0 && start.hasRemaining()) {
      read = characters.read(start);
    }
    characters.reset();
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

  private static String fault(Path file) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        InputStream bytes = unpacked(raw)) {
      return Utf8.fault(bytes).orElse("has changed while it was read");
    }
  }

  /** A stream whose first bytes are known: at least a line, or as many as tell its format. */
  private static final class Begun extends SequenceInputStream {
    final String start;

    private Begun(String start, InputStream arrived, InputStream rest) {
      super(arrived, rest);
      this.start = start;
    }

    static Begun of(InputStream in) throws IOException {
      byte[] bytes = new byte[BUFFER];
      int length = 0;
      String start = "";
      while (length < Utf8.START && !start.contains("\n")) {
        int count = in.read(bytes, length, BUFFER - length);
        if (count < 0) {
          break;
        }
        length += count;
        start = new String(bytes, 0, Math.min(length, Utf8.START), StandardCharsets.ISO_8859_1);
      }
      return new Begun(start, new ByteArrayInputStream(bytes, 0, length), in);
    }

    /** Makes gzip wait for a further member, which it would drop if a pipe were empty just then. */
    @Override
    public int available() {
      return 1;
    }
  }
}
