package org.actornas.recurrent.corpus;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.actornas.recurrent.subword.Subwords;

/**
 * The ends of documents in raw text. In memory, an end is the byte {@link Subwords#END}. In a file
 * or a prompt, it is {@link Subwords#END_NAME}.
 */
final class Documents {
  static final String END = Character.toString(Subwords.END);

  private static final byte[] NAME = Subwords.END_NAME.getBytes(StandardCharsets.US_ASCII);

  private Documents() {}

  /**
   * Replaces each written end by its byte. Changes the array, and returns the part that is in use.
   */
  static byte[] read(byte[] text) {
    int length = 0;
    int at = 0;
    while (at < text.length) {
      boolean ends = has(text, at, NAME);
      text[length++] = ends ? (byte) Subwords.END : text[at];
      at += ends ? NAME.length : 1;
    }
    return length == text.length ? text : Arrays.copyOf(text, length);
  }

  static byte[] written(byte[] text) {
    return new String(text, StandardCharsets.ISO_8859_1)
        .replace(END, Subwords.END_NAME)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Returns a text that ends as a document does: with a line end and then its end. */
  static byte[] ended(byte[] text) {
    byte last = text[text.length - 1];
    if (last == Subwords.END) {
      return text;
    }
    boolean endsLine = last == '\n' || last == '\r';
    byte[] longer = Arrays.copyOf(text, text.length + (endsLine ? 1 : 2));
    longer[text.length] = '\n';
    longer[longer.length - 1] = Subwords.END;
    return longer;
  }

  static int count(byte[] text) {
    return (int) IntStream.range(0, text.length).filter(at -> text[at] == Subwords.END).count();
  }

  /** Whether a text has some bytes at an index. */
  static boolean has(byte[] text, int at, byte[] part) {
    return text[at] == part[0]
        && Arrays.equals(text, at, Math.min(text.length, at + part.length), part, 0, part.length);
  }
}
