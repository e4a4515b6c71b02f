package org.actornas.text.corpus;

import java.text.Normalizer;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.file.TextFile;

/**
 * Divides characters into tokens, and adds {@code <eos>} after every line, including empty lines.
 *
 * <p>Except with {@link Tokens#ASCII_WORDS}, the way in which a text was saved does not matter. A
 * line ends with LF, CR, NEL, U+2028 or U+2029, but a CR beside an LF belongs to that LF. Words are
 * normalized to NFC, because some systems save an accent apart from its letter.
 */
final class Tokenizer {
  /** The mark with which DOS programs end a file. */
  private static final char END_OF_FILE = '\u001A';

  private static final char ZERO_WIDTH_SPACE = '\u200B';

  /** Normalization changes no word whose characters are all below this one. */
  private static final char FIRST_COMBINING = '\u0300';

  private static final List<String> INDIVISIBLE =
      List.of(Vocabulary.UNKNOWN, Vocabulary.END_OF_SENTENCE);

  private final Tokens tokens;
  private final Consumer<String> text;
  private final StringBuilder word = new StringBuilder();
  private boolean mayCompose;
  private boolean lineBegun;
  private boolean lineHasWord;
  private boolean afterLineFeed;

  /** The number of CRs that end lines unless an LF follows them. */
  private int returns;

  Tokenizer(Tokens tokens, Consumer<String> text) {
    this.tokens = tokens;
    this.text = text;
  }

  void accept(String characters) {
    for (int i = 0; i < characters.length(); i++) {
      accept(characters.charAt(i));
    }
  }

  void accept(char c) {
    boolean isUnicode = tokens != Tokens.ASCII_WORDS;
    if (c == '\n') {
      returns = 0;
      endLine();
      afterLineFeed = true;
    } else if (isUnicode && c == '\r') {
      returns += afterLineFeed ? 0 : 1;
    } else if (!isUnicode || !isIgnored(c)) {
      endReturns();
      lineBegun = true;
      if (isUnicode && isLineEnd(c)) {
        endLine();
      } else if (c == ' ' || (c >= '\t' && c <= '\r') || (isUnicode && isSpace(c))) {
        endWord();
      } else {
        word.append(c);
        mayCompose |= isUnicode && c >= FIRST_COMBINING;
      }
    }
  }

  /** Ends a text or a record. Its last line needs no line end. */
  void end() {
    endReturns();
    if (lineBegun) {
      endLine();
    }
  }

  private static boolean isIgnored(char c) {
    return c == TextFile.BYTE_ORDER_MARK || c == END_OF_FILE;
  }

  private static boolean isLineEnd(char c) {
    return c == '\u0085' || c == '\u2028' || c == '\u2029';
  }

  private static boolean isSpace(char c) {
    return (c <= ' ' || c > '~')
        && (Character.isWhitespace(c) || Character.isSpaceChar(c) || c == ZERO_WIDTH_SPACE);
  }

  private void endReturns() {
    afterLineFeed = false;
    for (; returns > 0; returns--) {
      endLine();
    }
  }

  private void endLine() {
    endWord();
    text.accept(Vocabulary.END_OF_SENTENCE);
    lineBegun = false;
    lineHasWord = false;
  }

  private void endWord() {
    if (word.isEmpty()) {
      return;
    }
    String whole = mayCompose ? Normalizer.normalize(word, Normalizer.Form.NFC) : word.toString();
    word.setLength(0);
    mayCompose = false;
    if (tokens == Tokens.CHARACTERS && lineHasWord) {
      text.accept(Vocabulary.SPACE);
    }
    if (tokens != Tokens.CHARACTERS || INDIVISIBLE.contains(whole)) {
      text.accept(whole);
    } else {
      whole.codePoints().forEach(point -> text.accept(Character.toString(point)));
    }
    lineHasWord = true;
  }
}
