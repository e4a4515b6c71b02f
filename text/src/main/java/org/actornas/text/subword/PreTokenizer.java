package org.actornas.text.subword;

/**
 * Cuts UTF-8 into pieces, which no subword crosses: words, numbers and punctuation, each with the
 * space before it, and runs of white space. Stored models depend on these rules, so they must never
 * change.
 */
final class PreTokenizer {
  private static final int MOST_LETTERS = 24;
  private static final int MOST_DIGITS = 3;
  private static final int MOST_SPACES = 64;

  /** All characters beyond ASCII are letters, except these. So no version of Unicode matters. */
  private static final String MARKS =
      "\\u007b-\\u00bf\\u2000-\\u206f\\u3000-\\u303f\\uff00-\\uff20";

  /** The rules of {@link #end} for Python and Hugging Face, which are too slow for a long text. */
  static final String PATTERN =
      String.join(
          "|",
          " ?[^\\u0000-\\u0040\\u005b-\\u0060%s]{1,%d}".formatted(MARKS, MOST_LETTERS),
          " ?[0-9]{1,%d}".formatted(MOST_DIGITS),
          " ?[\\u0000-\\u0008\\u000b\\u000c\\u000e-\\u001f!-/:-@\\u005b-\\u0060%s]{1,%d}"
              .formatted(MARKS, MOST_LETTERS),
          "[ \\t\\r\\n]{1,%d}(?= [^ \\t\\r\\n])".formatted(MOST_SPACES),
          "[ \\t\\r\\n]{1,%d}".formatted(MOST_SPACES));

  private enum Kind {
    LETTER,
    DIGIT,
    MARK,
    SPACE,
    /** The end of a document. No other text has a NUL. */
    END
  }

  private PreTokenizer() {}

  /** Returns the end of the piece that begins at {@code start}. */
  static int end(byte[] text, int start) {
    int at = beginsPiece(text, start) ? start + 1 : start;
    Kind kind = kind(text, at);
    if (kind == Kind.END) {
      return at + 1;
    }
    int most = kind == Kind.SPACE ? MOST_SPACES : kind == Kind.DIGIT ? MOST_DIGITS : MOST_LETTERS;
    for (int count = 0; count < most && at < text.length && kind(text, at) == kind; count++) {
      if (kind == Kind.SPACE && beginsPiece(text, at)) {
        break;
      }
      at = characterStart(text, at + 1);
    }
    return at;
  }

  /** Returns the first index from {@code at} on that is not inside a character. */
  static int characterStart(byte[] text, int at) {
    int start = at;
    while (start < text.length && !Subwords.isFirstByte(text[start])) {
      start++;
    }
    return start;
  }

  /** Whether a byte is the space before a word, a number or punctuation. */
  private static boolean beginsPiece(byte[] text, int at) {
    return text[at] == ' '
        && at + 1 < text.length
        && kind(text, at + 1) != Kind.SPACE
        && kind(text, at + 1) != Kind.END;
  }

  private static Kind kind(byte[] text, int at) {
    int first = text[at] & 0xFF;
    if ((first | 0x20) >= 'a' && (first | 0x20) <= 'z') {
      return Kind.LETTER;
    } else if (first == ' ' || first == '\n' || first == '\t' || first == '\r') {
      return Kind.SPACE;
    } else if (first >= '0' && first <= '9') {
      return Kind.DIGIT;
    } else if (first == Subwords.END) {
      return Kind.END;
    } else if (first <= 0xC2) { // up to U+00BF
      return Kind.MARK;
    } else if (first < 0xE0 || first >= 0xF0) {
      return Kind.LETTER;
    }
    int point = (first & 0x0F) << 12 | (text[at + 1] & 0x3F) << 6 | (text[at + 2] & 0x3F);
    boolean isMark =
        (point >= 0x2000 && point <= 0x206F)
            || (point >= 0x3000 && point <= 0x303F)
            || (point >= 0xFF00 && point <= 0xFF20);
    return isMark ? Kind.MARK : Kind.LETTER;
  }
}
