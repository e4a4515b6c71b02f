package org.actornas.worker.corpus;

import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The text of a split as numbers. Words are numbered from 0, in the order in which they first
 * appear.
 *
 * @param name the name of the text, for error messages
 * @param words the distinct words, by number
 * @param firstLines the 1-based line number of each word's first occurrence
 * @param numbers the text as a sequence of word numbers, including {@code <eos>}
 */
@SuppressWarnings("ArrayRecordComponent") // nobody changes the arrays, which may be large
record NumberedText(String name, List<String> words, int[] firstLines, int[] numbers) {
  /**
   * Reads a text.
   *
   * @throws CorpusException if the text cannot be read, is not UTF-8, or has no word
   */
  static NumberedText of(Text text) {
    Map<String, Integer> known = new LinkedHashMap<>();
    IntStream.Builder lines = IntStream.builder();
    IntStream.Builder numbers = IntStream.builder();
    text.read(
        (word, line) -> {
          Integer number = known.get(word);
          if (number == null) {
            number = known.size();
            known.put(word, number);
            lines.add(Math.toIntExact(line));
          }
          numbers.add(number);
        });
    return new NumberedText(
        text.name(),
        List.copyOf(known.keySet()),
        lines.build().toArray(),
        numbers.build().toArray());
  }

  /** Decodes the output of {@link #encode}. */
  static NumberedText decode(String name, byte[] bytes) {
    IntBuffer integers = ByteBuffer.wrap(bytes).asIntBuffer();
    int[] lines = new int[integers.get()];
    int[] numbers = new int[integers.get()];
    int start = integers.get(lines).get(numbers).position() * Integer.BYTES;
    String words = new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
    return new NumberedText(name, List.of(words.split(" ")), lines, numbers);
  }

  /**
   * Serializes this text: the two array lengths, the two arrays, then the space-separated words.
   */
  byte[] encode() {
    byte[] text = String.join(" ", words).getBytes(StandardCharsets.UTF_8);
    int start = (2 + firstLines.length + numbers.length) * Integer.BYTES;
    ByteBuffer bytes = ByteBuffer.allocate(start + text.length).put(start, text);
    bytes.asIntBuffer().put(firstLines.length).put(numbers.length).put(firstLines).put(numbers);
    return bytes.array();
  }

  /** Returns the frequency of each word, indexed by word number. */
  int[] counts() {
    int[] counts = new int[words.size()];
    for (int number : numbers) {
      counts[number]++;
    }
    return counts;
  }
}
