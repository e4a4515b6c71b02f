package org.actornas.text.corpus;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.text.subword.Subwords;

/** A text in the units that {@link Copies} keeps or removes. It can be read several times. */
interface Lines {
  /** A document of up to this many bytes counts as one line, and a longer line as several. */
  int MOST_BYTES = 4 << 10;

  /** A longer line of words counts as several. */
  int MOST_WORDS = 500;

  /** Passes the UTF-8 of each line to an action. */
  void forEach(Consumer<byte[]> action);

  /** The lines of a raw text, with their ends. Joined, they are the text. */
  static Lines of(byte[] text) {
    return action -> {
      int from = 0;
      while (from < text.length) {
        int to = end(text, from);
        action.accept(Arrays.copyOfRange(text, from, to));
        from = to;
      }
    };
  }

  static Lines of(NumberedText text) {
    return action ->
        forEachOfWords(
            text,
            words ->
                action.accept(
                    String.join(" ", words)
                        .replace(Vocabulary.END_OF_SENTENCE, "")
                        .getBytes(StandardCharsets.UTF_8)));
  }

  /** Passes the words of each line to an action, with {@code <eos>}. */
  static void forEachOfWords(NumberedText text, Consumer<List<String>> action) {
    List<String> line = new ArrayList<>();
    text.forEachWord(
        word -> {
          line.add(word);
          if (word.equals(Vocabulary.END_OF_SENTENCE) || line.size() == MOST_WORDS) {
            action.accept(line);
            line.clear();
          }
        });
    if (!line.isEmpty()) {
      action.accept(line);
    }
  }

  private static int end(byte[] text, int from) {
    int limit = (int) Math.min(text.length, (long) from + MOST_BYTES);
    if (from == 0 || text[from - 1] == Subwords.END) {
      for (int at = from; at < limit; at++) {
        if (text[at] == Subwords.END) {
          return at + 1;
        }
      }
    }
    for (int at = from; at < limit; at++) {
      if (text[at] == '\n' || text[at] == '\r' || text[at] == Subwords.END) {
        return at + 1;
      }
    }
    while (limit < text.length && !Subwords.isFirstByte(text[limit])) {
      limit++;
    }
    return limit;
  }
}
