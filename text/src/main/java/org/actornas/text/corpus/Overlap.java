package org.actornas.text.corpus;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Measures how much of the test split repeats the training split. It compares pieces of {@value
 * #PIECE} bytes, as Lee et al. (2022) do with tokens. White space does not count, because another
 * edition of a text breaks its lines elsewhere.
 */
final class Overlap {
  private static final int PIECE = 50;

  /** About this many pieces of the test split are compared. */
  private static final int SAMPLE = 20_000;

  private static final long BASE = 0x9E3779B97F4A7C15L;
  private static final int FILTER_BITS = 22;

  /** The bytes of each token that count. */
  private final byte[][] spellings;

  Overlap(Lexicon lexicon) {
    spellings =
        IntStream.range(0, lexicon.vocabulary().size())
            .mapToObj(
                id ->
                    spelling(lexicon, id)
                        .replaceAll("[\\x00- ]", "")
                        .getBytes(StandardCharsets.ISO_8859_1))
            .toArray(byte[][]::new);
  }

  private static String spelling(Lexicon lexicon, int id) {
    String word =
        switch (lexicon.vocabulary().word(id)) {
          case Vocabulary.END_OF_SENTENCE, Vocabulary.SPACE -> "";
          case Vocabulary.UNKNOWN -> "?";
          default -> lexicon.vocabulary().word(id);
        };
    return new String(
        lexicon
            .subwords()
            .map(all -> all.decode(id))
            .orElseGet(() -> word.getBytes(StandardCharsets.UTF_8)),
        StandardCharsets.ISO_8859_1);
  }

  /** Returns the share of the test split's pieces that the training split has too, 0 to 1. */
  double share(int[] train, int[] test) {
    long stride = 1 + IntStream.of(test).mapToLong(id -> spellings[id].length).sum() / SAMPLE;
    LongStream.Builder sample = LongStream.builder();
    hashPieces(test, stride, sample);
    long[] pieces = sample.build().sorted().toArray();
    BitSet filter = new BitSet(1 << FILTER_BITS);
    LongStream.of(pieces).forEach(hash -> filter.set(slot(hash)));
    BitSet found = new BitSet();
    hashPieces(
        train,
        1,
        hash -> {
          int at = filter.get(slot(hash)) ? Arrays.binarySearch(pieces, hash) : -1;
          if (at >= 0) {
            found.set(at);
          }
        });
    return LongStream.of(pieces)
        .mapToInt(hash -> found.get(Arrays.binarySearch(pieces, hash)) ? 1 : 0)
        .average()
        .orElse(0);
  }

  private static int slot(long hash) {
    return (int) (hash >>> (Long.SIZE - FILTER_BITS));
  }

  /** Passes on the rolling hash of one piece in each stride. */
  private void hashPieces(int[] tokens, long stride, LongConsumer hashes) {
    long oldest = LongStream.range(0, PIECE).reduce(1, (power, any) -> power * BASE);
    byte[] piece = new byte[PIECE];
    long hash = 0;
    long until = PIECE;
    int at = 0;
    for (int token : tokens) {
      for (byte next : spellings[token]) {
        hash = (hash - piece[at] * oldest + next) * BASE;
        piece[at] = next;
        at = at + 1 == PIECE ? 0 : at + 1;
        if (--until == 0) {
          hashes.accept(hash);
          until = stride;
        }
      }
    }
  }
}
