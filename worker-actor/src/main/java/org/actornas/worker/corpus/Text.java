package org.actornas.worker.corpus;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.ObjLongConsumer;

/**
 * The text of one split: UTF-8, one sentence per line, words separated by ASCII white space.
 *
 * @param name the name of the text, for error messages
 */
record Text(String name, Opening open) {

  /** Opens a text as a byte stream, which the caller must close. */
  interface Opening {
    InputStream open() throws IOException;
  }

  static Text of(Path file) {
    return new Text(file.toString(), () -> Files.newInputStream(file));
  }

  /**
   * Passes each word to {@code reader}. Adds {@code <eos>} after every line, including empty lines.
   *
   * @param reader receives each word and its 1-based line number
   * @throws CorpusException if the text cannot be read, is not UTF-8, or has no word
   */
  void read(ObjLongConsumer<String> reader) {
    long words;
    try (Reader characters =
        new InputStreamReader(open.open(), StandardCharsets.UTF_8.newDecoder())) {
      words = read(new Characters(characters), reader);
    } catch (CharacterCodingException e) {
      throw new CorpusException("%s %s.".formatted(name, encoding()), e);
    } catch (IOException e) {
      throw new CorpusException("cannot read " + name + ": " + e, e);
    }
    if (words == 0) {
      throw new CorpusException(
          name + " is empty. It needs one sentence a line, the words separated by blanks.");
    }
  }

  /** Returns an error message suffix that explains why the text is not UTF-8. */
  private String encoding() {
    try (InputStream bytes = open.open()) {
      return Utf8.fault(bytes).orElse("has changed while it was read");
    } catch (IOException e) {
      return "cannot be read again: " + e;
    }
  }

  /** Returns the number of words. */
  private static long read(Characters text, ObjLongConsumer<String> reader) throws IOException {
    StringBuilder word = new StringBuilder();
    long words = 0;
    long line = 1;
    boolean lineBegun = false;
    int c = text.read();
    if (c == '\uFEFF') { // a byte order mark
      c = text.read();
    }
    while (c >= 0 || lineBegun) {
      if (c == 0) {
        throw new MalformedInputException(1); // UTF-16, or binary data
      }
      boolean lineEnds = c == '\n' || c < 0;
      boolean wordEnds = lineEnds || c == ' ' || (c >= '\t' && c <= '\r');
      if (!wordEnds) {
        word.append((char) c);
      } else if (!word.isEmpty()) {
        reader.accept(word.toString(), line);
        word.setLength(0);
        words++;
      }
      if (lineEnds) {
        reader.accept(Vocabulary.END_OF_SENTENCE, line++);
      }
      lineBegun = !lineEnds;
      c = c < 0 ? c : text.read();
    }
    return words;
  }

  /** Reads single characters like a BufferedReader, but without locking. */
  private static final class Characters {
    private final Reader source;
    private final char[] buffer = new char[1 << 16];
    private int next;
    private int end;

    Characters(Reader source) {
      this.source = source;
    }

    /** Returns the next character, or -1 at the end of the text. */
    int read() throws IOException {
      if (next == end) {
        next = 0;
        end = source.read(buffer);
        if (end < 0) {
          end = 0;
          return -1;
        }
      }
      return buffer[next++];
    }
  }
}
