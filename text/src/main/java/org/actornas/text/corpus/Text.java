package org.actornas.text.corpus;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.actornas.text.corpus.Reading.Tokens;

/** Reads the tokens of one file, which has plain text or {@linkplain JsonRecords JSON records}. */
final class Text {
  /** The option that names the field of a corpus's JSON records. */
  static final String FIELD_OPTION = "--set corpus.text-field";

  /** The number of characters that decide what kind of file it is. */
  private static final int START = 1 << 13;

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
    NumberedText.Builder builder = new NumberedText.Builder(name);
    Tokenizer tokenizer = new Tokenizer(reading.tokens(), builder);
    try {
      TextFile.read(
          file,
          reading.tokens() == Tokens.ASCII_WORDS,
          decoded -> {
            Reader characters = new BufferedReader(decoded);
            String start = start(characters);
            if (!reading.textField().isEmpty()
                && JsonRecords.isJson(name, start, start.length() == START)) {
              records(
                  new JsonRecords(name, reading.textField(), option, true), characters, tokenizer);
            } else {
              Misreadings.ofStart(name, start, reading, option).ifPresent(doubts);
              lines(characters, tokenizer);
            }
          });
    } catch (TextFile.UndecodableException e) {
      throw new CorpusException(e.getMessage() + ".", e);
    } catch (IOException e) {
      throw new CorpusException("cannot read " + name + ": " + e, e);
    }
    NumberedText text = builder.build();
    if (!text.hasWord()) {
      throw new CorpusException(
          name + " is empty. It needs one sentence a line, the words separated by blanks.");
    }
    return text;
  }

  /** Returns the first characters, and leaves them in the reader. */
  private static String start(Reader characters) throws IOException {
    StringBuilder start = new StringBuilder();
    characters.mark(START + 1);
    for (int c; start.length() < START && (c = characters.read()) >= 0; ) {
      start.append((char) c);
    }
    characters.reset();
    return start.toString();
  }

  private static void records(JsonRecords records, Reader characters, Tokenizer tokenizer)
      throws IOException {
    records.read(
        characters,
        text -> {
          tokenizer.accept(text.isEmpty() ? "\n" : text.replace('\0', ' '));
          tokenizer.end();
        });
  }

  private static void lines(Reader characters, Tokenizer tokenizer) throws IOException {
    char[] buffer = new char[1 << 16];
    for (int count = characters.read(buffer); count >= 0; count = characters.read(buffer)) {
      for (int i = 0; i < count; i++) {
        tokenizer.accept(buffer[i]);
      }
    }
    tokenizer.end();
  }
}
