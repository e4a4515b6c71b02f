package org.actornas.text.corpus;

import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.actornas.runs.TextFiles;

/**
 * The texts of the three splits before tokenization.
 *
 * @param name the name of the corpus
 */
record CorpusText(String name, NumberedText train, NumberedText valid, NumberedText test) {

  /**
   * Builds the vocabulary from the training split and tokenizes all splits.
   *
   * @param reading the rules by which the texts were read
   * @param known the vocabulary of a trained model, which is used instead
   * @param doubt see {@link Corpus#doubt}
   * @param note see {@link Corpus#note}
   */
  Corpus tokenize(
      Reading reading,
      Optional<Vocabulary> known,
      Optional<String> doubt,
      Optional<String> note,
      TextFiles files) {
    Vocabulary vocabulary = known.orElseGet(() -> vocabulary(reading.maxVocabulary()));
    return new Corpus(
        name,
        new Lexicon(vocabulary, reading),
        Stream.of(train, valid, test).map(text -> tokens(text, vocabulary)).toList(),
        doubt,
        note,
        files);
  }

  /**
   * Sorts the words by frequency, the most frequent first. Words with equal frequencies are in the
   * order in which they first appear. The frequency of {@code <unk>} is the sum over all words that
   * it replaces. The vocabulary has {@code <unk>} only if a split needs it.
   */
  private Vocabulary vocabulary(int maxSize) {
    int[] counts = train.counts();
    List<String> words = byFrequency(train.words(), counts);
    if (lacksUnknown()) {
      words.add(Vocabulary.UNKNOWN);
    }
    if (maxSize == 0 || words.size() <= maxSize) {
      return new Vocabulary(words);
    }
    Set<String> kept = new HashSet<>(List.of(Vocabulary.END_OF_SENTENCE, Vocabulary.UNKNOWN));
    words.stream().takeWhile(word -> kept.size() < maxSize).forEach(kept::add);
    Map<String, Integer> merged = new LinkedHashMap<>();
    for (int number = 0; number < counts.length; number++) {
      String word = train.words().get(number);
      merged.merge(kept.contains(word) ? word : Vocabulary.UNKNOWN, counts[number], Integer::sum);
    }
    return new Vocabulary(
        byFrequency(
            List.copyOf(merged.keySet()),
            merged.values().stream().mapToInt(Integer::intValue).toArray()));
  }

  /** Whether the training split has no {@code <unk>}, although it lacks a word of another split. */
  private boolean lacksUnknown() {
    Set<String> others = new HashSet<>(valid.words());
    others.addAll(test.words());
    train.words().forEach(others::remove);
    return !others.isEmpty() && !train.words().contains(Vocabulary.UNKNOWN);
  }

  private static List<String> byFrequency(List<String> words, int[] counts) {
    Map<Integer, List<String>> byCount = new HashMap<>();
    for (int number = 0; number < counts.length; number++) {
      byCount.computeIfAbsent(counts[number], count -> new ArrayList<>()).add(words.get(number));
    }
    List<String> sorted = new ArrayList<>();
    new TreeMap<>(byCount).descendingMap().values().forEach(sorted::addAll);
    return sorted;
  }

  private static Corpus.Part tokens(NumberedText text, Vocabulary vocabulary) {
    int unknown = vocabulary.id(Vocabulary.UNKNOWN).orElse(-1);
    int[] ids =
        text.words().stream().mapToInt(word -> vocabulary.id(word).orElse(unknown)).toArray();
    for (int number = 0; number < ids.length; number++) {
      if (ids[number] < 0) {
        throw new CorpusException(
            "%s has the word '%s', but the model's vocabulary has neither that word nor <unk>. Train a new model on this text."
                .formatted(text.name(), text.words().get(number)));
      }
    }
    IntBuffer tokens = IntBuffer.allocate(text.numbers().size());
    text.numbers().forEach(number -> tokens.put(ids[number]));
    return new Corpus.Part(text.name(), tokens.array());
  }
}
