package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.text.file.Table;
import org.actornas.text.file.TextFile;

/** Reads the tokens of one file, which has plain text or {@link Records}. */
final class Text {
  /** The option that names the field of a corpus's JSON records. */
  static final String FIELD_OPTION = "--set corpus.text-field";

  /** The number of characters that decide what kind of file it is. */
  static final int START = 1 << 13;

  private Text() {}

  /**
   * Reads a file.
   *
   * @param option the option that names the field of JSON records, for advice
   * @param doubts receives a warning if the file is probably not read as intended
   * @throws CorpusException if the file cannot be read or decoded, or has no word
   */
  static NumberedText read(Path file, Reading reading, String option, Consumer<String> doubts) {
    String name = file.toString();
    try (BufferedReader characters = reading.open(file)) {
      String start = TextFile.beginning(characters);
      Optional<Records> records =
          isJson(name, start, reading) && !Table.isNamed(name)
              ? Optional.empty()
              : new TableRecords.Source(file, start, reading, option, doubts).ofCorpus();
      if (records.isEmpty() && isJson(name, start, reading)) {
        records = Optional.of(new JsonRecords(name, reading, option, true, doubts));
      } else if (records.isEmpty()) {
        Misreadings.of(name, cut(start), false, reading, option).ifPresent(reading::reject);
      }
      return words(name, characters, records, reading);
    } catch (IOException e) {
      throw CorpusException.unreadable(name, e);
    }
  }

  static boolean isJson(String name, String beginning, Reading reading) throws IOException {
    return !reading.textField().isEmpty()
        && JsonRecords.isJson(name, cut(beginning), beginning.length() >= START);
  }

  private static String cut(String beginning) {
    return beginning.substring(0, Math.min(beginning.length(), START));
  }

  /** Reads the tokens of records, or of plain text if there are none. */
  static NumberedText words(
      String name, Reader characters, Optional<Records> records, Reading reading)
      throws IOException {
    NumberedText.Builder builder = new NumberedText.Builder(name);
    Tokenizer tokenizer = new Tokenizer(reading.tokens(), builder::add);
    if (records.isPresent()) {
      records
          .get()
          .read(
              characters,
              text -> {
                tokenizer.accept(text.isEmpty() ? "\n" : text);
                tokenizer.end();
              });
    } else {
      forEachPiece(characters, tokenizer::accept);
      tokenizer.end();
    }
    NumberedText text = builder.build();
    if (!text.hasWord()) {
      throw empty(name, reading);
    }
    return text;
  }

  static CorpusException empty(String name, Reading reading) {
    return new CorpusException(
        name
            + " is empty."
            + (reading.isRaw()
                ? ""
                : " It needs one sentence a line, the words separated by blanks."));
  }

  /** Passes characters to {@code pieces} as they arrive. */
  static void forEachPiece(Reader characters, Consumer<String> pieces) throws IOException {
    char[] buffer = new char[TextFile.BUFFER];
    for (int count = characters.read(buffer); count >= 0; count = characters.read(buffer)) {
      pieces.accept(new String(buffer, 0, count));
    }
  }
}
