package org.actornas.text.corpus;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Divides one text of words into the three splits: 90 % of its tokens for training, 5 % for
 * validation and 5 % for the test. A passage continues to the end of its line, but by at most half
 * the length of a measured passage. A longer line is broken there. The hash of a stored run depends
 * on these rules, so they must never change.
 */
final class Splitter {
  /** The end of a passage, in tokens from the start of the text. */
  private record Passage(Split split, long end) {}

  private static final int TOKENS_OF_PASSAGE = 1000;
  private static final int MOST_PASSAGES = 16;

  private final Map<Split, NumberedText.Builder> splits = new EnumMap<>(Split.class);
  private final Deque<Passage> passages;
  private final long overrun;
  private long taken;

  private Splitter(String name, List<Passage> passages, long overrun) {
    this.passages = new ArrayDeque<>(passages);
    this.overrun = overrun;
    for (Split split : Split.values()) {
      splits.put(
          split, new NumberedText.Builder("the %s split of %s".formatted(split.label(), name)));
    }
  }

  /**
   * Returns the splits in the order of {@link Split}.
   *
   * @throws CorpusException if the text is so short that a split has no word
   */
  static List<NumberedText> split(NumberedText text, Reading.Splits rule) {
    long tokens = text.numbers().size();
    int count = Math.clamp(tokens / 20 / TOKENS_OF_PASSAGE, 4, MOST_PASSAGES);
    Splitter splitter =
        rule == Reading.Splits.ORDERED
            ? new Splitter(text.name(), ordered(tokens), tokens / 40)
            : new Splitter(text.name(), spread(tokens, count), tokens / 40 / count);
    text.forEachWord(splitter::add);
    List<NumberedText> finished =
        splitter.splits.values().stream().map(NumberedText.Builder::build).toList();
    if (!finished.stream().allMatch(NumberedText::hasWord)) {
      throw new CorpusException(
          "%s has %,d tokens, and 10 %% of them have too few words for the valid and test splits. Use a longer text, or a folder with train.txt, valid.txt and test.txt."
              .formatted(text.name(), tokens));
    }
    return finished;
  }

  private static List<Passage> ordered(long tokens) {
    return List.of(
        new Passage(Split.TRAIN, tokens * 90 / 100),
        new Passage(Split.VALID, tokens * 95 / 100),
        new Passage(Split.TEST, tokens));
  }

  /** Validation and test take turns as in {@link Passages}, with this many passages each. */
  private static List<Passage> spread(long tokens, int count) {
    List<Passage> passages = new ArrayList<>();
    long length = tokens / 20 / count;
    for (int passage = 0; passage < 2 * count; passage++) {
      long start = (2L * passage + 1) * tokens / (4L * count) - length / 2;
      passages.add(new Passage(Split.TRAIN, start));
      passages.add(
          new Passage((passage + 1) / 2 % 2 == 0 ? Split.VALID : Split.TEST, start + length));
    }
    passages.add(new Passage(Split.TRAIN, tokens));
    return passages;
  }

  private void add(String word) {
    Passage passage = passages.getFirst();
    NumberedText.Builder split = Objects.requireNonNull(splits.get(passage.split()));
    split.add(word);
    taken++;
    boolean lineEnds = word.equals(Vocabulary.END_OF_SENTENCE);
    if (passages.size() > 1 && taken >= (lineEnds ? passage.end() : passage.end() + overrun)) {
      if (!lineEnds) {
        split.add(Vocabulary.END_OF_SENTENCE);
      }
      passages.removeFirst();
    }
  }
}
