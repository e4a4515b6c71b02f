package org.actornas.languagemodel.training;

import java.util.Optional;
import org.actornas.protocol.trial.NumberText;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;
import org.jspecify.annotations.Nullable;

/**
 * The loss of a model for each byte of raw text. Unlike a perplexity, it does not depend on the
 * vocabulary.
 *
 * @param gzip what gzip needs for the test split
 */
public record BitsPerByte(double valid, double test, double gzip) {
  /** Empty unless the corpus is a raw text, because words leave out a part of it. */
  static Optional<BitsPerByte> of(Corpus corpus, int streams, SplitScore valid, SplitScore test) {
    return corpus
        .gzipBitsPerByte(Split.TEST)
        .map(
            gzip ->
                new BitsPerByte(
                    of(corpus, Split.VALID, streams, valid),
                    of(corpus, Split.TEST, streams, test),
                    gzip));
  }

  private static double of(Corpus corpus, Split split, int streams, SplitScore score) {
    return score.totalLoss()
        / Math.log(2)
        / corpus.lexicon().bytesOf(corpus.streams(split, streams));
  }

  /** Empty if a file lacks the values. */
  public static Optional<BitsPerByte> ofStored(
      @Nullable Double valid, @Nullable Double test, @Nullable Double gzip) {
    return valid == null || test == null || gzip == null
        ? Optional.empty()
        : Optional.of(new BitsPerByte(valid, test, gzip));
  }

  /** A value as people see it. */
  public static String text(double bits) {
    return NumberText.decimal(bits, 3);
  }
}
