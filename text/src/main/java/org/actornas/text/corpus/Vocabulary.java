package org.actornas.text.corpus;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The immutable word list of a corpus. A word's token id is its index in the list. */
public final class Vocabulary {
  /** The token at the end of every line. */
  public static final String END_OF_SENTENCE = "<eos>";

  /** The token for all words that the vocabulary lacks. */
  public static final String UNKNOWN = "<unk>";

  /** The token between two words, if the tokens are characters. */
  static final String SPACE = "<space>";

  /**
   * The smallest allowed vocabulary size, which leaves room for {@code <eos>}, {@code <unk>} and
   * one word.
   */
  public static final int LEAST = 3;

  private final List<String> words;
  private final Map<String, Integer> ids;

  /**
   * @param words the words, ordered by token id
   * @throws IllegalArgumentException if a word occurs twice
   */
  public Vocabulary(List<String> words) {
    this.words = List.copyOf(words);
    this.ids = new HashMap<>(2 * words.size());
    for (String word : this.words) {
      Integer earlier = ids.putIfAbsent(word, ids.size());
      if (earlier != null) {
        throw new IllegalArgumentException("'" + word + "' is in the vocabulary twice");
      }
    }
  }

  /** The number of words, V. */
  public int size() {
    return words.size();
  }

  public String word(int id) {
    return words.get(id);
  }

  /** The token id of a word, if the vocabulary has it. */
  public OptionalInt id(String word) {
    Integer id = ids.get(word);
    return id == null ? OptionalInt.empty() : OptionalInt.of(id);
  }

  /** All words in the order of their ids. */
  public List<String> words() {
    return words;
  }
}
