package org.actornas.text.corpus;

import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.text.compact.PackedNumbers;

/**
 * The text of a split as numbers. Words are numbered from 0, in the order in which they first
 * appear.
 *
 * @param name the name of the text, for error messages
 * @param words the distinct words, by number
 * @param counts the frequency of each word
 * @param numbers the text as a sequence of word numbers, including {@code <eos>}
 */
@SuppressWarnings("ArrayRecordComponent") // nobody changes the arrays, which may be large
record NumberedText(String name, List<String> words, int[] counts, PackedNumbers numbers) {

  /** Numbers the words of a text as they arrive. */
  static final class Builder {
    private static final int LONGEST_ARRAY = Integer.MAX_VALUE - 8;

    /** Leaves room for the words and for the garbage collector. */
    private static final int HEAP_PER_TOKEN = Corpus.BYTES_TO_READ_A_TOKEN + 2;

    private final String name;
    private final long mostTokens =
        Math.min(LONGEST_ARRAY, Runtime.getRuntime().maxMemory() / HEAP_PER_TOKEN);
    private final Map<String, Integer> known = new LinkedHashMap<>();
    private final PackedNumbers numbers = new PackedNumbers();

    private int[] counts = new int[1];

    Builder(String name) {
      this.name = name;
    }

    /**
     * Appends a word.
     *
     * @throws CorpusException if the text becomes too long for the heap or for an array
     */
    void add(String word) {
      if (numbers.size() == mostTokens) {
        throw new CorpusException(tooLong());
      }
      Integer number = known.get(word);
      if (number == null) {
        number = known.size();
        known.put(word, number);
        if (number == counts.length) {
          counts = Arrays.copyOf(counts, 2 * number);
        }
      }
      counts[number]++;
      numbers.add(number);
    }

    private String tooLong() {
      return String.format(
          Locale.ROOT,
          "%s has more than %,d tokens, which is too many%s. Use a shorter text%s.",
          name,
          mostTokens,
          mostTokens == LONGEST_ARRAY ? "" : " for Java's heap",
          mostTokens == LONGEST_ARRAY ? "" : ", or a larger heap, such as NAS_JAVA_OPTS=-Xmx16g");
    }

    NumberedText build() {
      return new NumberedText(
          name, List.copyOf(known.keySet()), Arrays.copyOf(counts, known.size()), numbers);
    }
  }

  /** Decodes the output of {@link #encode}. */
  static NumberedText decode(String name, byte[] bytes) {
    IntBuffer integers = ByteBuffer.wrap(bytes).asIntBuffer();
    int[] counts = new int[integers.get()];
    int[] sequence = new int[integers.get()];
    int start = integers.get(sequence).position() * Integer.BYTES;
    String words = new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    PackedNumbers numbers = new PackedNumbers();
    for (int number : sequence) {
      counts[number]++;
      numbers.add(number);
    }
    return new NumberedText(name, List.of(words.split(" ")), counts, numbers);
  }

  /** Serializes this text: the two lengths, the numbers, then the space-separated words. */
  byte[] encode() {
    byte[] text = String.join(" ", words).getBytes(StandardCharsets.UTF_8);
    int start = (2 + numbers.size()) * Integer.BYTES;
    ByteBuffer bytes = ByteBuffer.allocate(start + text.length).put(start, text);
    IntBuffer integers = bytes.asIntBuffer();
    integers.put(words.size()).put(numbers.size());
    numbers.forEach(integers::put);
    return bytes.array();
  }

  /** Passes the words of the text to {@code action} in order. */
  void forEachWord(Consumer<String> action) {
    numbers.forEach(number -> action.accept(words.get(number)));
  }

  /** Whether the text has more than line ends. */
  boolean hasWord() {
    return words.stream().anyMatch(word -> !word.equals(Vocabulary.END_OF_SENTENCE));
  }
}
