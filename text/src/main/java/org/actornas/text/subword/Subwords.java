package org.actornas.text.subword;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A byte-level byte-pair encoding, as GPT-2 has one. The first 256 tokens are the bytes, so nothing
 * is unknown. Each further token joins two earlier ones. Immutable.
 */
public final class Subwords {
  /** The number of tokens that are single bytes. The id of such a token is its byte. */
  public static final int BYTES = 256;

  /** The most tokens, unless the user asks for more. */
  public static final int MOST = 32_000;

  /** The token and the byte that end a document. */
  public static final int END = 0;

  /** Stands for {@link #END} in files and prompts, as it does for GPT-2. */
  public static final String END_NAME = "<|endoftext|>";

  /** Bounds the memory for the tokens of pieces that have occurred before. */
  private static final int MOST_REMEMBERED = 1 << 18;

  /** A longer piece seldom occurs again. */
  private static final int LONGEST_REMEMBERED = 32;

  private static final int NO_TOKEN = Integer.MAX_VALUE;

  /** The printable character that stands for each byte in the name of a token. */
  private static final char[] SYMBOLS = symbols();

  private final List<Merge> merges;
  private final boolean endsDocuments;
  private final Map<Merge, Integer> tokenOfPair = new HashMap<>();

  /** The bytes of each token, one character each. */
  private final List<String> spellings = new ArrayList<>();

  /**
   * A way to spell a text that may go on.
   *
   * @param tokens spell the beginning of the text
   * @param next the tokens that begin with the rest of it
   * @param known the number of bytes of that rest
   */
  @SuppressWarnings("ArrayRecordComponent") // read-only by convention
  public record Cover(int[] tokens, int[] next, int known) {}

  Subwords(List<Merge> merges, boolean endsDocuments) {
    this.endsDocuments = endsDocuments;
    this.merges = List.copyOf(merges);
    IntStream.range(0, BYTES).mapToObj(Character::toString).forEach(spellings::add);
    for (Merge merge : merges) {
      tokenOfPair.put(merge, spellings.size());
      spellings.add(spellings.get(merge.left()) + spellings.get(merge.right()));
    }
  }

  /**
   * Learns subwords from an evenly spread sample of a text. The same text gives the same subwords
   * on every machine.
   *
   * @param text valid UTF-8
   * @param size the most tokens, at least {@link #BYTES}; 0 for {@link #MOST}
   */
  public static Subwords learn(byte[] text, int size) {
    return new Subwords(MergeLearner.learn(text, size == 0 ? MOST : size), false);
  }

  /** Returns these subwords for a text that has, or has not, the token {@link #END}. */
  public Subwords endingDocuments(boolean ends) {
    return new Subwords(merges, ends);
  }

  public boolean endsDocuments() {
    return endsDocuments;
  }

  private static char[] symbols() {
    char[] symbols = new char[BYTES];
    char spare = BYTES;
    for (char value = 0; value < BYTES; value++) {
      boolean isPrintable = value > ' ' && (value < 0x7F || value > 0xA0) && value != 0xAD;
      symbols[value] = isPrintable ? value : spare++;
    }
    return symbols;
  }

  List<Merge> merges() {
    return merges;
  }

  /** The name of each token, by id. Names have no white space; a space is written as U+0120. */
  public List<String> names() {
    return IntStream.range(0, spellings.size())
        .mapToObj(token -> isEnd(token) ? END_NAME : name(spellings.get(token)))
        .toList();
  }

  public boolean isEnd(int token) {
    return endsDocuments && token == END;
  }

  private static String name(String spelling) {
    StringBuilder name = new StringBuilder();
    spelling.chars().forEach(value -> name.append(SYMBOLS[value]));
    return name.toString();
  }

  /** The token that ends a line. A text with CR LF has taught a model little about a lone LF. */
  public int lineEnd() {
    return tokenOfPair.getOrDefault(new Merge('\r', '\n'), (int) '\n');
  }

  /** Whether a token begins with the first byte of a character. */
  public boolean beginsCharacter(int token) {
    return isFirstByte((byte) spellings.get(token).charAt(0));
  }

  /** Whether a byte of UTF-8 begins a character. */
  public static boolean isFirstByte(byte value) {
    return (value & 0xC0) != 0x80;
  }

  /** The number of bytes of a token. The end of a document has none. */
  public int length(int token) {
    return isEnd(token) ? 0 : spellings.get(token).length();
  }

  /** Returns the bytes of some tokens. A token may begin or end inside a character. */
  public byte[] decode(int... tokens) {
    StringBuilder bytes = new StringBuilder();
    for (int token : tokens) {
      bytes.append(spellings.get(token));
    }
    return bytes.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  /**
   * Returns the tokens of a text.
   *
   * @param text valid UTF-8
   */
  public int[] encode(byte[] text) {
    Map<String, int[]> remembered = new HashMap<>();
    IntStream.Builder all = IntStream.builder();
    int at = 0;
    while (at < text.length) {
      int end = PreTokenizer.end(text, at);
      String piece = new String(text, at, end - at, StandardCharsets.ISO_8859_1);
      int[] tokens = remembered.get(piece);
      if (tokens == null) {
        tokens = merged(piece);
        if (remembered.size() < MOST_REMEMBERED && piece.length() <= LONGEST_REMEMBERED) {
          remembered.put(piece, tokens);
        }
      }
      for (int token : tokens) {
        all.accept(token);
      }
      at = end;
    }
    return all.build().toArray();
  }

  /**
   * Returns all ways in which the tokens of a longer text may begin with this one. They differ only
   * in its last piece.
   *
   * @param text valid UTF-8, not empty
   */
  public List<Cover> covers(byte[] text) {
    int start = 0;
    for (int at = 0; at < text.length; at = PreTokenizer.end(text, at)) {
      start = at;
    }
    int length = text.length - start;
    String last = new String(text, start, length, StandardCharsets.ISO_8859_1);
    int[] all = encode(text);
    int[] before = Arrays.copyOf(all, all.length - merged(last).length);
    List<Cover> covers = new ArrayList<>();
    for (int cut = 0; cut < length; cut++) {
      String rest = last.substring(cut);
      int[] next = beginningWith(rest);
      int[] tokens =
          cut == 0
              ? before
              : IntStream.concat(IntStream.of(before), IntStream.of(merged(last.substring(0, cut))))
                  .toArray();
      if (next.length > 0) {
        covers.add(new Cover(tokens, next, rest.length()));
      }
    }
    return covers;
  }

  /** Returns the learned tokens, each with a space after it, which can stand in for their text. */
  public int[] learnedTokens() {
    return IntStream.range(BYTES, spellings.size())
        .flatMap(token -> IntStream.of(token, ' '))
        .toArray();
  }

  /** Returns the tokens that begin with the bytes of a token, including that one. */
  public int[] extensions(int token) {
    return beginningWith(spellings.get(token));
  }

  private int[] beginningWith(String bytes) {
    return IntStream.range(0, spellings.size())
        .filter(token -> spellings.get(token).startsWith(bytes))
        .toArray();
  }

  /** Applies the merges to the bytes of a piece, in the order in which they were learned. */
  private int[] merged(String piece) {
    int length = piece.length();
    int[] tokens = new int[length];
    int[] joined = new int[length]; // what each token and the next one would become
    Arrays.setAll(tokens, piece::charAt);
    for (int i = 0; i < length; i++) {
      joined[i] = joined(tokens, i, length);
    }
    while (true) {
      int first = 0;
      for (int i = 1; i < length; i++) {
        first = joined[i] < joined[first] ? i : first;
      }
      if (joined[first] == NO_TOKEN) {
        return Arrays.copyOf(tokens, length);
      }
      tokens[first] = joined[first];
      length--;
      System.arraycopy(tokens, first + 2, tokens, first + 1, length - first - 1);
      System.arraycopy(joined, first + 2, joined, first + 1, length - first - 1);
      for (int i = Math.max(0, first - 1); i <= first; i++) {
        joined[i] = joined(tokens, i, length);
      }
    }
  }

  private int joined(int[] tokens, int at, int length) {
    return at + 1 < length
        ? tokenOfPair.getOrDefault(new Merge(tokens[at], tokens[at + 1]), NO_TOKEN)
        : NO_TOKEN;
  }
}
