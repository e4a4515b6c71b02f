package org.actornas.text.file;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Reads UTF-8 text files, with a helpful error if a file is compressed or has another encoding. */
public final class Utf8 {
  /** The number of bytes by which the format of a file is recognized. */
  public static final int START = 1024;

  static final String GZIP = "\u001F\u008B";

  private static final String HAS_NUL = "has NUL bytes, so it is not a text. Use one in UTF-8";

  /** Random bytes have three times this share of control characters, and texts almost none. */
  private static final double BINARY_SHARE = 0.03;

  private static final int TAR_MAGIC_OFFSET = 257;

  /** Maps the magic bytes of each compression format, decoded as ISO 8859-1, to its name. */
  private static final Map<String, String> COMPRESSED =
      Map.of(
          GZIP,
          "gzip",
          "PK\u0003\u0004",
          "zip",
          "BZh",
          "bzip2",
          "\u00FD7zXZ",
          "xz",
          "(\u00B5/\u00FD",
          "zstd");

  private Utf8() {}

  /**
   * Reads a whole file.
   *
   * @throws IOException if the file cannot be read or is not UTF-8. The message says what is wrong
   */
  public static String read(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      Optional<String> fault = fault(bytes);
      if (fault.isPresent()) {
        throw new IOException(file + " " + fault.get());
      }
    }
    return Files.readString(file);
  }

  /**
   * Explains why the input is not UTF-8 text. The result is meant to follow the file name in an
   * error message, for example {@code is compressed by gzip. Unpack it}. Returns empty for valid
   * input.
   */
  static Optional<String> fault(InputStream bytes) throws IOException {
    BufferedInputStream input = new BufferedInputStream(bytes);
    String start = TextFile.start(input, START);
    // ISO 8859-1 maps each byte to one character
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(input, StandardCharsets.ISO_8859_1));
    int number = 1;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      ByteBuffer left = ByteBuffer.wrap(line.getBytes(StandardCharsets.ISO_8859_1));
      CharBuffer characters = CharBuffer.allocate(line.length());
      if (StandardCharsets.UTF_8.newDecoder().decode(left, characters, true).isError()) {
        String latin1 =
            "is not UTF-8: line %d has the byte 0x%02X after %d bytes. If it is Latin-1 or Windows-1252, %s"
                .formatted(number, left.get(), left.position() - 1, conversion("WINDOWS-1252"));
        return Optional.of(format(start).orElse(latin1));
      } else if (line.indexOf(0) >= 0) {
        return Optional.of(format(start).orElse(HAS_NUL));
      }
      number++;
    }
    return Optional.empty();
  }

  /** Explains why input with a fault is no damaged text, judging by its first bytes. */
  static Optional<String> binary(String start) {
    String bytes = start.replaceAll("\0+", "\0"); // a crash leaves a run of NULs in a log
    // a terminal's output has the characters from BEL to CR, and ESC
    long controls = bytes.chars().filter(c -> c < 7 || (c > '\r' && c < ' ' && c != 0x1B)).count();
    boolean isBinary = bytes.equals("\0") || controls > 2 + BINARY_SHARE * bytes.length();
    String cause = bytes.contains("\0") ? HAS_NUL : "is binary, not a text. Use one in UTF-8";
    return format(start).or(() -> Optional.of(cause).filter(any -> isBinary));
  }

  private static String conversion(String encoding) {
    return "convert it: iconv -f %s -t UTF-8 OLD > NEW".formatted(encoding);
  }

  /** Recognizes the format of a file by its first bytes. */
  private static Optional<String> format(String start) {
    if (start.startsWith("ustar", TAR_MAGIC_OFFSET)) {
      return Optional.of("is a tar archive. Unpack it");
    } else if (start.startsWith("PAR1")) {
      return Optional.of("is a Parquet file. Save it as JSON Lines");
    } else if (start.startsWith("%PDF-")) {
      return Optional.of("is a PDF file. Save it as plain text");
    } else if (start.startsWith("PK") && start.contains("[Content_Types].xml")) {
      return Optional.of("is a document of Word or Excel. Save it as plain text");
    }
    return COMPRESSED.entrySet().stream()
        .filter(format -> start.startsWith(format.getKey()))
        .map(format -> "is compressed by %s. Unpack it".formatted(format.getValue()))
        .findFirst()
        .or(
            () ->
                wide(start)
                    .map(
                        encoding ->
                            "is %s. To use it, %s".formatted(encoding, conversion(encoding))));
  }

  /** Detects UTF-16 and UTF-32 from the first bytes of a file. */
  static Optional<String> wide(String start) {
    if (start.startsWith("\u00FF\u00FE\0\0") || start.startsWith("\0\0\u00FE\u00FF")) {
      return Optional.of("UTF-32");
    } else if (start.startsWith("\u00FF\u00FE") || start.startsWith("\u00FE\u00FF")) {
      return Optional.of("UTF-16");
    }
    // without a byte order mark: in Latin script, the high byte of most characters is NUL
    int[] zeros = new int[2];
    for (int i = 0; i < start.length(); i++) {
      zeros[i % 2] += start.charAt(i) == 0 ? 1 : 0;
    }
    int high = Math.max(zeros[0], zeros[1]);
    return high > start.length() / 4 + 1 && 10 * Math.min(zeros[0], zeros[1]) < high
        ? Optional.of(high == zeros[0] ? "UTF-16BE" : "UTF-16LE")
        : Optional.empty();
  }
}
