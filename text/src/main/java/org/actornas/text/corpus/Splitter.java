package org.actornas.text.corpus;

import java.util.ArrayList;
import java.util.List;

/**
 * Divides one text into the three splits: the first 90 % of its tokens for training, the next 5 %
 * for validation, and the last 5 % for the test. A split continues to the end of its line, but by
 * at most 2.5 % of the tokens. A longer line is broken there. The hash of a stored run depends on
 * this rule, so it must never change.
 */
final class Splitter {
  private static final List<Split> SPLITS = List.of(Split.values());

  private final String name;
  private final long tokens;
  private final List<NumberedText> finished = new ArrayList<>();
  private NumberedText.Builder split;
  private long taken;

  private Splitter(NumberedText text) {
    name = text.name();
    tokens = text.numbers().size();
    split = next();
  }

  /**
   * Returns the splits in the order of {@link Split}.
   *
   * @throws CorpusException if the text is so short that a split has no word
   */
  static List<NumberedText> split(NumberedText text) {
    Splitter splitter = new Splitter(text);
    text.forEachWord(splitter::add);
    splitter.finished.add(splitter.split.build());
    if (splitter.finished.stream().filter(NumberedText::hasWord).count() < SPLITS.size()) {
      throw new CorpusException(
          "%s has %,d tokens, and its last 10 %% have too few words for the valid and test splits. Use a longer text, or a folder with train.txt, valid.txt and test.txt."
              .formatted(text.name(), splitter.tokens));
    }
    return splitter.finished;
  }

  private void add(String word) {
    split.add(word);
    taken++;
    long end = tokens * (90 + 5L * finished.size()) / 100;
    boolean lineEnds = word.equals(Vocabulary.END_OF_SENTENCE);
    if (finished.size() < SPLITS.size() - 1 && taken >= (lineEnds ? end : end + tokens / 40)) {
      if (!lineEnds) {
        split.add(Vocabulary.END_OF_SENTENCE);
      }
      finished.add(split.build());
      split = next();
    }
  }

  private NumberedText.Builder next() {
    return new NumberedText.Builder(
        "the %s split of %s".formatted(SPLITS.get(finished.size()).label(), name));
  }
}
