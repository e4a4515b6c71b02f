package org.actornas.text.corpus;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.text.subword.Subwords;

/**
 * Turns tokens into text as they arrive. A subword may end inside a character, which then waits for
 * its other bytes. Bytes that form no character are dropped, so the text is always valid.
 */
public final class TextDecoder {
  private final Lexicon lexicon;
  private final CharsetDecoder utf8 =
      StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.IGNORE);
  private ByteBuffer waiting = ByteBuffer.allocate(0);
  private boolean isLineBegun;

  public TextDecoder(Lexicon lexicon) {
    this(lexicon, false);
  }

  /**
   * @param isLineBegun whether the first word needs a space before it
   */
  public TextDecoder(Lexicon lexicon, boolean isLineBegun) {
    this.isLineBegun = isLineBegun;
    this.lexicon = lexicon;
  }

  /** Returns the text that some further tokens add. */
  public String text(int... ids) {
    return lexicon
        .subwords()
        .map(subwords -> characters(subwords.decode(ids)))
        .orElseGet(() -> Arrays.stream(ids).mapToObj(this::word).collect(Collectors.joining()));
  }

  /** Returns the text of a token, without its first bytes. The end of a document is a line end. */
  public String rest(int id, int skipped) {
    if (lexicon.endsDocument(id)) {
      return lexicon.conventions().lineEnds().get(0);
    }
    return lexicon
        .subwords()
        .map(subwords -> subwords.decode(id))
        .map(bytes -> characters(Arrays.copyOfRange(bytes, skipped, bytes.length)))
        .orElseGet(() -> word(id));
  }

  /** Returns the text of a token. The end of a document has its name. */
  public String named(int id) {
    return lexicon.endsDocument(id) ? Subwords.END_NAME : text(id);
  }

  /** Returns a decoder at the same place of the text. */
  public TextDecoder copy() {
    TextDecoder copy = new TextDecoder(lexicon, isLineBegun);
    copy.waiting = waiting.duplicate();
    return copy;
  }

  private String characters(byte[] bytes) {
    waiting =
        ByteBuffer.allocate(waiting.remaining() + bytes.length).put(waiting).put(bytes).flip();
    CharBuffer text = CharBuffer.allocate(waiting.remaining());
    utf8.decode(waiting, text, false);
    return text.flip().toString();
  }

  private String word(int id) {
    boolean needsSpace = isLineBegun && !lexicon.hasCharacters();
    isLineBegun = !lexicon.endsLine(id);
    return isLineBegun
        ? (needsSpace ? " " : "") + lexicon.text(List.of(lexicon.vocabulary().word(id)))
        : "\n";
  }
}
