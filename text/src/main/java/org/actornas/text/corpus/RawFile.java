package org.actornas.text.corpus;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.actornas.text.subword.Subwords;

/** Reads the text of one file as it is, without splitting it into words. */
final class RawFile {
  private static final Pattern RECORDS = Pattern.compile("(?i).*\\.(jsonl|ndjson)(\\.gz)?");
  private static final Pattern JSON = Pattern.compile("(?i).*\\.json(\\.gz)?");

  /** The heap that a byte of text needs until it has become tokens. */
  private static final int HEAP_PER_BYTE = 8;

  private static final long LONGEST_ARRAY = Integer.MAX_VALUE - 8;

  /** Thrown if a text does not fit into the heap or into an array. */
  static final class TooLongException extends CorpusException {
    TooLongException(String message) {
      super(message);
    }
  }

  private RawFile() {}

  /** Whether a file in a folder is read as JSON records. There, a .json file is source code. */
  static boolean isJsonLines(Path file) {
    return RECORDS.matcher(file.toString()).matches();
  }

  /**
   * Reads a file that the user has named, as UTF-8.
   *
   * @param option the option that names the field of JSON records, for advice
   * @throws CorpusException if the file cannot be read or decoded, or is empty
   */
  static byte[] named(Path file, Reading reading, String option) {
    boolean hasRecords = isJsonLines(file) || JSON.matcher(file.toString()).matches();
    byte[] text;
    try {
      text = read(file, hasRecords, reading.listing(Reading.Listing.ALL), option);
    } catch (TextFile.UndecodableException e) {
      throw new CorpusException(e.getMessage() + ".", e);
    } catch (IOException e) {
      throw new CorpusException("cannot read " + file + ": " + e, e);
    }
    if (text.length == 0) {
      throw new CorpusException(file + " is empty.");
    }
    return text;
  }

  /**
   * Reads a file as UTF-8, without a leading byte order mark.
   *
   * @param hasRecords whether the name says that the file has JSON records. A record that does not
   *     end with a line feed gets one
   * @throws CorpusException if a record has no text
   */
  static byte[] read(Path file, boolean hasRecords, Reading reading, String option)
      throws IOException {
    String field = hasRecords ? reading.textField() : "";
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] more, int offset, int length) {
            requireRoom(file, (long) size() + length);
            super.write(more, offset, length);
          }
        };
    try (PrintWriter text = new PrintWriter(bytes, false, StandardCharsets.UTF_8)) {
      TextFile.read(
          file,
          true,
          characters -> {
            if (field.isEmpty()) {
              characters.transferTo(text);
            } else {
              new JsonRecords(
                      file.toString(),
                      field,
                      option,
                      reading.listing() != Reading.Listing.GITIGNORE)
                  .read(
                      characters,
                      record -> text.append(ended(record.replace('\0', ' '), reading.documents())));
            }
          });
    }
    return reading.documents()
        ? Documents.withoutLeadingLineEnds(Documents.read(bytes.toByteArray()))
        : bytes.toByteArray();
  }

  private static String ended(String record, boolean isDocument) {
    if (isDocument && (record.isEmpty() || record.endsWith(Subwords.END_NAME))) {
      return record;
    }
    return record + (record.endsWith("\n") ? "" : "\n") + (isDocument ? Documents.END : "");
  }

  /**
   * @throws TooLongException if a text of this length is too long
   */
  static void requireRoom(Path path, long bytes) {
    long most = Math.min(LONGEST_ARRAY, Runtime.getRuntime().maxMemory() / HEAP_PER_BYTE);
    if (bytes > most) {
      throw new TooLongException(
          String.format(
              Locale.ROOT,
              "%s has more than %,d bytes of text, which is too much%s",
              path,
              most,
              most == LONGEST_ARRAY
                  ? ". Use a shorter text."
                  : " for Java's heap. Use a shorter text, or a larger heap, such as NAS_JAVA_OPTS=-Xmx16g."));
    }
  }
}
