package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.actornas.text.chat.Turn;
import org.actornas.text.document.Documents;
import org.actornas.text.file.Table;
import org.actornas.text.file.TextFile;
import org.actornas.text.subword.Subwords;

/** Reads the text of one file as it is, without splitting it into words. */
final class RawFile {
  private static final Pattern RECORDS = Pattern.compile("(?i).*\\.(jsonl|ndjson)(\\.gz)?");

  /** A file may be one line, so a very long one comes in parts. */
  private static final Pattern LINE = Pattern.compile("[^\\r\\n]{1,1000000}");

  /** The control characters that not even the output of a terminal has. */
  private static final Pattern CONTROL = Pattern.compile("[\\x01-\\x06\\x0E-\\x19]");

  /** Random bytes have twice this share of them. */
  private static final double BINARY_SHARE = 0.03;

  /** The heap that a byte of text needs until it has become tokens. */
  private static final int HEAP_PER_BYTE = 8;

  private static final long LONGEST_ARRAY = Integer.MAX_VALUE - 8;

  /** Thrown if a text does not fit into the heap or into an array. */
  static final class TooLongException extends CorpusException {
    TooLongException(String message) {
      super(message);
    }
  }

  /**
   * The text of a file, as UTF-8.
   *
   * @param hasConversations whether it comes from records of conversations
   * @param misreading why the text is probably not what the user means
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
  record Content(byte[] bytes, boolean hasConversations, Optional<String> misreading) {}

  private RawFile() {}

  /**
   * Reads a file that the user has named, as UTF-8.
   *
   * @param doubts receives a warning if the format is in doubt
   * @throws CorpusException if the file cannot be read or decoded, or is empty
   */
  static Content named(Path file, Reading reading, Consumer<String> doubts) {
    Content text;
    try {
      text = read(file, true, reading, doubts);
    } catch (IOException e) {
      throw CorpusException.unreadable(file.toString(), e);
    }
    if (text.bytes().length == 0) {
      throw new CorpusException(file + " is empty.");
    }
    return text;
  }

  /**
   * Reads a file as UTF-8, without a leading byte order mark.
   *
   * @param isNamed false for a file that was found in a folder
   * @throws CorpusException if a record has no text
   */
  static Content read(Path file, boolean isNamed, Reading reading, Consumer<String> doubts)
      throws IOException {
    String name = file.toString();
    try (BufferedReader characters = reading.open(file)) {
      Optional<Records> records =
          records(file, TextFile.beginning(characters), isNamed, reading, doubts);
      byte[] text = text(name, characters, records, reading);
      String start = new String(text, 0, Math.min(text.length, Text.START), StandardCharsets.UTF_8);
      return new Content(
          text,
          records.filter(Records::hasConversations).isPresent(),
          Misreadings.of(name, start, records.isPresent(), reading, Text.FIELD_OPTION));
    }
  }

  /** Passes each record of a file to {@code rows}, or else each line. Returns true for records. */
  static boolean forEachRow(
      Path file, Reading reading, Consumer<String> doubts, BiConsumer<String, List<Turn>> rows)
      throws IOException {
    try (BufferedReader characters = TextFile.open(file, false, false)) {
      String start = TextFile.beginning(characters);
      Optional<Records> records = records(file, start, true, reading, doubts);
      if (records.isPresent()) {
        List<Turn> messages = new ArrayList<>();
        Consumer<String> texts =
            text -> {
              rows.accept(text, List.copyOf(messages));
              messages.clear();
            };
        records.get().read(characters, texts, messages::addAll);
        return true;
      }
      Misreadings.of(file.toString(), start, false, reading, Text.FIELD_OPTION)
          .ifPresent(reading::reject);
      Scanner lines = new Scanner(characters);
      for (String line; (line = lines.findWithinHorizon(LINE, 0)) != null; ) {
        rows.accept(line, List.of());
      }
      if (lines.ioException() != null) {
        throw lines.ioException();
      }
      return false;
    }
  }

  /** In a folder, a .json file is source code, and so is a table without the column of the text. */
  private static Optional<Records> records(
      Path file, String start, boolean isNamed, Reading reading, Consumer<String> doubts)
      throws IOException {
    if (reading.textField().isEmpty()) {
      return Optional.empty();
    }
    String name = file.toString();
    boolean isAsked = reading.isComplete() && reading.hasOwnField();
    boolean readsMessages = isNamed || reading.listing() != Reading.Listing.GITIGNORE;
    JsonRecords json = new JsonRecords(name, reading, Text.FIELD_OPTION, readsMessages, doubts);
    TableRecords.Source table =
        new TableRecords.Source(file, start, reading, Text.FIELD_OPTION, doubts);
    if (isNamed) {
      return JsonRecords.isNamed(name) || (isAsked && Text.isJson(name, start, reading))
          ? Optional.of(json)
          : table.ofCorpus();
    } else if (RECORDS.matcher(name).matches() || (isAsked && json.beginsWithText(start))) {
      return Optional.of(json);
    }
    Optional<Records> rows =
        Table.isNamed(name)
            ? table.find().filter(any -> reading.isExtended())
            : isAsked ? table.recognize() : Optional.empty();
    if (rows.isEmpty() && isAsked && table.isTable()) {
      doubts.accept(
          "%s has no column '%s', so all its columns are read as text."
              .formatted(name, reading.textField()));
    }
    return rows;
  }

  /**
   * Whether an unreadable file of a folder is meant as a text, unlike a PDF file or a log of
   * numbers in JSON.
   */
  static boolean isMeantAsText(Path file, Reading reading) {
    String start = TextFile.beginning(file);
    if (start.startsWith("%PDF-")
        || CONTROL.matcher(start).results().count() > BINARY_SHARE * start.length()) {
      return false;
    }
    return start.isEmpty()
        || !RECORDS.matcher(file.toString()).matches()
        || new JsonRecords("", reading, "", true, any -> {}).beginsWithText(start);
  }

  /** Whether a file is a table of which only the text is read, even in a folder. */
  static boolean hasTextColumn(Path file, Reading reading) {
    return reading.isExtended()
        && Table.isNamed(file.toString())
        && new TableRecords.Source(
                file, TextFile.beginning(file), reading, Text.FIELD_OPTION, any -> {})
            .find()
            .isPresent();
  }

  /** Reads records, or plain text if there are none. Each record ends with a line feed. */
  static byte[] text(String name, Reader characters, Optional<Records> records, Reading reading)
      throws IOException {
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream() {
          @Override
          public synchronized void write(byte[] more, int offset, int length) {
            requireRoom(name, (long) size() + length);
            super.write(more, offset, length);
          }
        };
    try (PrintWriter text = new PrintWriter(bytes, false, StandardCharsets.UTF_8)) {
      if (records.isPresent()) {
        records.get().read(characters, record -> text.append(ended(record, reading.documents())));
      } else {
        characters.transferTo(text);
      }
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
  static void requireRoom(String name, long bytes) {
    long most = Math.min(LONGEST_ARRAY, Runtime.getRuntime().maxMemory() / HEAP_PER_BYTE);
    if (bytes > most) {
      throw new TooLongException(
          String.format(
              Locale.ROOT,
              "%s has more than %,d bytes of text, which is too much%s",
              name,
              most,
              most == LONGEST_ARRAY
                  ? ". Use a shorter text."
                  : " for Java's heap. Use a shorter text, or a larger heap, such as NAS_JAVA_OPTS=-Xmx16g."));
    }
  }
}
