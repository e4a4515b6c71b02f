package org.actornas.worker.corpus;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The texts of the three splits before tokenization.
 *
 * @param name the name of the corpus
 */
record CorpusText(String name, NumberedText train, NumberedText valid, NumberedText test) {

  /**
   * Builds the vocabulary from the training split and tokenizes all splits.
   *
   * @param maxVocabulary the number of words to keep; 0 for all
   * @throws CorpusException if a text has a word that is not in the vocabulary, and the vocabulary
   *     has no {@code <unk>}
   */
  Corpus tokenize(int maxVocabulary) {
    Vocabulary vocabulary = vocabulary(maxVocabulary);
    return new Corpus(
        name,
        vocabulary,
        tokens(train, vocabulary),
        tokens(valid, vocabulary),
        tokens(test, vocabulary));
  }

  /**
   * Sorts the words by frequency, the most frequent first. Words with equal frequencies are in the
   * order in which they first appear. The frequency of {@code <unk>} is the sum over all words that
   * it replaces.
   */
  private Vocabulary vocabulary(int maxSize) {
    int[] counts = train.counts();
    List<String> words = byFrequency(train.words(), counts);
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
    int[] ids = new int[text.words().size()];
    for (int number = 0; number < ids.length; number++) {
      String word = text.words().get(number);
      ids[number] = vocabulary.id(word).orElse(unknown);
      if (ids[number] < 0) {
        throw new CorpusException(
            unknown(text, text.firstLines()[number], word, vocabulary.size()));
      }
    }
    int[] tokens = text.numbers().clone();
    for (int i = 0; i < tokens.length; i++) {
      tokens[i] = ids[tokens[i]];
    }
    return new Corpus.Part(text.name(), tokens);
  }

  private static String unknown(NumberedText text, long line, String word, int words) {
    return ("%s line %d: '%s' does not occur in the training split, and its vocabulary of %d"
            + " words has no <unk>. Write <unk> for rare words in the training split%s.")
        .formatted(
            text.name(),
            line,
            word,
            words,
            words > Vocabulary.LEAST
                ? ", or use --set corpus.vocabulary.max-size=" + (words - 1)
                : "");
  }
}
