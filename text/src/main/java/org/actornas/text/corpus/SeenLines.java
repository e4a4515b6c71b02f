package org.actornas.text.corpus;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The lines of a text's validation and test splits on which a model has already trained, before it
 * goes on with that text. A run records them, because the model's first text may change or vanish.
 *
 * @param bits one bit for each line of the two splits, in Base64
 */
public record SeenLines(String bits) {
  public static final SeenLines NONE = new SeenLines("");

  /** Whether a text is valid as {@link #bits}. */
  public static boolean areBits(String text) {
    return text.matches("[A-Za-z0-9_-]*") && text.length() % 4 != 1;
  }

  /**
   * Compares two texts that have the same vocabulary.
   *
   * @throws CorpusException if the model has seen nearly all of those splits
   */
  public static SeenLines of(Corpus first, Corpus next) {
    BitSet seen =
        Copies.inMeasured(
            next.name(),
            lines(first, Split.TRAIN),
            lines(next, Split.VALID),
            lines(next, Split.TEST));
    return new SeenLines(
        Base64.getUrlEncoder().withoutPadding().encodeToString(seen.toByteArray()));
  }

  /** Returns the text without these lines. */
  public Corpus removedFrom(Corpus corpus) {
    if (bits.isEmpty()) {
      return corpus;
    }
    BitSet seen = BitSet.valueOf(Base64.getUrlDecoder().decode(bits));
    PrimitiveIterator.OfInt numbers = Copies.numbers();
    int[] valid = rest(corpus, Split.VALID, seen, numbers);
    return corpus.measuring(valid, rest(corpus, Split.TEST, seen, numbers));
  }

  private static int[] rest(
      Corpus corpus, Split split, BitSet seen, PrimitiveIterator.OfInt numbers) {
    IntStream.Builder rest = IntStream.builder();
    forEachLine(
        corpus,
        split,
        line -> {
          if (!seen.get(numbers.nextInt())) {
            IntStream.of(line).forEach(rest);
          }
        });
    return rest.build().toArray();
  }

  private static Lines lines(Corpus corpus, Split split) {
    return action ->
        forEachLine(corpus, split, line -> action.accept(bytes(corpus.lexicon(), line)));
  }

  private static byte[] bytes(Lexicon lexicon, int[] line) {
    return lexicon
        .subwords()
        .map(subwords -> subwords.decode(line))
        .orElseGet(() -> new TextDecoder(lexicon).text(line).getBytes(StandardCharsets.UTF_8));
  }

  private static void forEachLine(Corpus corpus, Split split, Consumer<int[]> action) {
    BitSet lineEnds = new BitSet();
    IntStream.range(0, corpus.vocabulary().size())
        .filter(corpus.lexicon()::endsLine)
        .forEach(lineEnds::set);
    int[] tokens = corpus.tokens(split);
    int from = 0;
    for (int to = 1; to <= tokens.length; to++) {
      // blank lines and the end of a document stay with the line before them
      if (to == tokens.length
          || to - from == Lines.MOST_WORDS
          || (lineEnds.get(tokens[to - 1]) && !lineEnds.get(tokens[to]))) {
        action.accept(Arrays.copyOfRange(tokens, from, to));
        from = to;
      }
    }
  }
}
