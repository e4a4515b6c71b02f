package org.actornas.text.corpus;

import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.text.compact.HashCounts;
import org.actornas.text.compact.PieceHash;

/**
 * Measures how much of the test split repeats the training split. It compares pieces of {@value
 * PieceHash#LENGTH} bytes, as Lee et al. (2022) do with tokens. White space does not count, because
 * another edition of a text breaks its lines elsewhere.
 */
final class Overlap {

  /** About this many pieces of the test split are compared. */
  private static final int SAMPLE = 20_000;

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
    long[] pieces = sample.build().toArray();
    HashCounts found = new HashCounts(LongStream.of(pieces));
    hashPieces(train, 1, found::count);
    return LongStream.of(pieces)
        .mapToInt(hash -> Math.min(1, found.countOf(hash)))
        .average()
        .orElse(0);
  }

  /** Passes on the rolling hash of one piece in each stride. */
  private void hashPieces(int[] tokens, long stride, LongConsumer hashes) {
    PieceHash piece = new PieceHash();
    long until = PieceHash.LENGTH;
    for (int token : tokens) {
      for (byte next : spellings[token]) {
        long hash = piece.add(next);
        if (--until == 0) {
          hashes.accept(hash);
          until = stride;
        }
      }
    }
  }
}
