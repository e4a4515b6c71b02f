package org.actornas.text.file;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Turns bytes into text. A byte order mark names the encoding, which is otherwise UTF-8. A name
 * that ends in {@code .gz} means gzip.
 */
public final class TextFile {
  public static final char BYTE_ORDER_MARK = '\uFEFF';

  /** The number of bytes or characters that are read at once. */
  public static final int BUFFER = 1 << 16;

  private TextFile() {}

  /**
   * Reads a whole file, without its byte order marks.
   *
   * @throws IOException if the file cannot be read or decoded. The message says what is wrong
   */
  public static String read(Path file) throws IOException {
    try (BufferedReader characters = open(file, false, false)) {
      return characters.readAllAsString();
    }
  }

  /** Opens a file, as {@link #open(String, InputStream, boolean, boolean)} does a stream. */
  public static BufferedReader open(Path file, boolean keepsMarks, boolean repairs)
      throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return open(file.toString(), in, keepsMarks, repairs);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Decodes a stream as it arrives. The reader throws an {@link InvalidTextException} at an invalid
   * byte or a NUL.
   *
   * @param keepsMarks whether byte order marks after the first character stay. Joining files puts
   *     them there
   * @param repairs whether a few faults become U+FFFD, as in the texts of some stored runs
   */
  public static BufferedReader open(
      String name, InputStream in, boolean keepsMarks, boolean repairs) throws IOException {
    InputStream bytes = unpacked(name, in);
    return new BufferedReader(
        new CheckedReader(name, bytes, charset(bytes), keepsMarks, repairs), BUFFER);
  }

  /** Whether the first characters of a file have a NUL. Git tests the same. */
  public static boolean isBinary(Path file) {
    return beginning(file).indexOf(0) >= 0;
  }

  /** Returns the first characters of a file unchecked, or none if it cannot be read. */
  public static String beginning(Path file) {
    try (InputStream in = Files.newInputStream(file);
        InputStream bytes = unpacked(file.toString(), in)) {
      Charset charset = charset(bytes);
      return new String(bytes.readNBytes(BUFFER), charset).replace("\uFEFF", "");
    } catch (IOException e) {
      return ""; // reading the whole file reports the cause
    }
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

  private static InputStream unpacked(String name, InputStream in) throws IOException {
    boolean isGzip = name.toLowerCase(Locale.ROOT).endsWith(".gz");
    return new BufferedInputStream(isGzip ? new GZIPInputStream(in, BUFFER) : in, BUFFER);
  }

  /** Returns the encoding of a stream, and leaves its first bytes unread. */
  private static Charset charset(InputStream bytes) throws IOException {
    bytes.mark(ByteOrderMark.UTF_32LE.length());
    int first = bytes.read();
    bytes.reset();
    if (first > 0 && first < 0xFE) {
      // No wide mark begins so. The library would wait for four bytes, which a pipe's line may
      // lack.
      return StandardCharsets.UTF_8;
    }
    String marked =
        BOMInputStream.builder()
            .setInputStream(bytes)
            .setByteOrderMarks(
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get()
            .getBOMCharsetName();
    bytes.reset();
    return Charset.forName(Objects.requireNonNullElse(marked, "UTF-8"));
  }
}
