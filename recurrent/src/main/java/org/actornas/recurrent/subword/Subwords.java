package org.actornas.recurrent.subword;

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

  /** Bounds the memory for the tokens of pieces that have occurred before. */
  private static final int MOST_REMEMBERED = 1 << 18;

  /** A longer piece seldom occurs again. */
  private static final int LONGEST_REMEMBERED = 32;

  private static final int NO_TOKEN = Integer.MAX_VALUE;

  /** The printable character that stands for each byte in the name of a token. */
  private static final char[] SYMBOLS = symbols();

  private final List<Merge> merges;
  private final Map<Merge, Integer> tokenOfPair = new HashMap<>();

  /** The bytes of each token, one character each. */
  private final List<String> spellings = new ArrayList<>();

  Subwords(List<Merge> merges) {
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
    return new Subwords(MergeLearner.learn(text, size == 0 ? MOST : size));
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
    return spellings.stream().map(Subwords::name).toList();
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

  /** The number of bytes of a token. */
  public int length(int token) {
    return spellings.get(token).length();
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
