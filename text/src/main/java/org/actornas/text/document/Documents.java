package org.actornas.text.document;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.actornas.text.subword.Subwords;

/**
 * The ends of documents in raw text. In memory, an end is the byte {@link Subwords#END}. In a file
 * or a prompt, it is {@link Subwords#END_NAME}.
 */
public final class Documents {
  public static final String END = Character.toString(Subwords.END);

  private static final byte[] NAME = Subwords.END_NAME.getBytes(StandardCharsets.US_ASCII);

  private Documents() {}

  /**
   * Replaces each written end by its byte. Changes the array, and returns the part that is in use.
   */
  public static byte[] read(byte[] text) {
    int length = 0;
    int at = 0;
    while (at < text.length) {
      boolean ends = has(text, at, NAME);
      text[length++] = ends ? (byte) Subwords.END : text[at];
      at += ends ? NAME.length : 1;
    }
    return length == text.length ? text : Arrays.copyOf(text, length);
  }

  /** Drops the line ends after each end, because a file often has the end on a line of its own. */
  public static byte[] withoutLeadingLineEnds(byte[] text) {
    int length = 0;
    for (byte next : text) {
      if (length == 0 || text[length - 1] != Subwords.END || !isLineEnd(next)) {
        text[length++] = next;
      }
    }
    return length == text.length ? text : Arrays.copyOf(text, length);
  }

  private static boolean isLineEnd(byte value) {
    return value == '\n' || value == '\r';
  }

  public static byte[] written(byte[] text) {
    return new String(text, StandardCharsets.ISO_8859_1)
        .replace(END, Subwords.END_NAME)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns the text of a file as a document: without leading line ends, and with a line end and an
   * end.
   */
  public static byte[] of(byte[] file) {
    int from = 0;
    while (from < file.length - 1 && isLineEnd(file[from])) {
      from++;
    }
    byte last = file[file.length - 1];
    int added = last == Subwords.END ? 0 : isLineEnd(last) ? 1 : 2;
    byte[] text = Arrays.copyOfRange(file, from, file.length + added);
    if (added == 2) {
      text[text.length - 2] = '\n';
    }
    text[text.length - 1] = Subwords.END;
    return text;
  }

  public static int count(byte[] text) {
    return (int) IntStream.range(0, text.length).filter(at -> text[at] == Subwords.END).count();
  }

  /** Whether a text has some bytes at an index. */
  public static boolean has(byte[] text, int at, byte[] part) {
    return text[at] == part[0]
        && Arrays.equals(text, at, Math.min(text.length, at + part.length), part, 0, part.length);
  }
}
