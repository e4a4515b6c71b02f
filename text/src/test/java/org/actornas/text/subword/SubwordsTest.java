package org.actornas.text.subword;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.actornas.checkpoint.DamagedFileException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SubwordsTest {
  static LongStream seeds() {
    return LongStream.range(0, 40);
  }

  private static byte[] text(long seed, int runs) {
    return AnyText.of(seed, runs).getBytes(UTF_8);
  }

  private static List<String> pieces(byte[] text) {
    List<String> pieces = new ArrayList<>();
    for (int at = 0; at < text.length; at = PreTokenizer.end(text, at)) {
      pieces.add(new String(text, at, PreTokenizer.end(text, at) - at, UTF_8));
    }
    return pieces;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void decoding_gives_back_every_byte_of_any_text(long seed) {
    Subwords subwords = Subwords.learn(text(seed, 2000), 256 + 20 * (int) seed);

    for (int runs = 0; runs < 300; runs += 1 + runs / 2) {
      byte[] other = text(1000 * seed + runs, runs);
      assertThat(subwords.decode(subwords.encode(other))).isEqualTo(other);
    }
    assertThat(subwords.names())
        .doesNotHaveDuplicates()
        .noneMatch(name -> name.matches("(?s).*[\\s\\p{Z}].*"));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void the_pattern_for_other_libraries_cuts_the_same_pieces(long seed) {
    String text = AnyText.of(seed, 3000);

    assertThat(pieces(text.getBytes(UTF_8)))
        .isEqualTo(
            Pattern.compile(PreTokenizer.PATTERN)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList());
  }

  @Test
  void punctuation_and_indentation_are_pieces_of_their_own() {
    assertThat(pieces("“The king.”\n    x = 2024".getBytes(UTF_8)))
        .containsExactly("“", "The", " king", ".”", "\n   ", " x", " =", " 202", "4");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void each_merge_joins_the_most_frequent_pair_as_counting_anew_finds_it(long seed) {
    byte[] text = text(seed, 1500);
    List<List<Integer>> pieces = new ArrayList<>();
    for (String piece : pieces(text)) {
      pieces.add(
          new ArrayList<>(
              new String(piece.getBytes(UTF_8), StandardCharsets.ISO_8859_1)
                  .chars()
                  .boxed()
                  .toList()));
    }
    Subwords subwords = Subwords.learn(text, 400);

    assertThat(subwords.merges()).hasSize(400 - 256);
    for (int token = 256; token < 400; token++) {
      Merge merge = mostFrequent(pieces);
      assertThat(subwords.merges().get(token - 256)).isEqualTo(merge);
      for (List<Integer> piece : pieces) {
        for (int i = 0; i + 1 < piece.size(); i++) {
          if (merge.equals(new Merge(piece.get(i), piece.get(i + 1)))) {
            piece.subList(i, i + 2).clear();
            piece.add(i, token);
          }
        }
      }
    }
    assertThat(subwords.encode(text))
        .isEqualTo(pieces.stream().flatMap(List::stream).mapToInt(id -> id).toArray());
  }

  private static Merge mostFrequent(List<List<Integer>> pieces) {
    Map<Merge, Integer> counts = new TreeMap<>();
    for (List<Integer> piece : pieces) {
      for (int i = 1; i < piece.size(); i++) {
        counts.merge(new Merge(piece.get(i - 1), piece.get(i)), 1, Integer::sum);
      }
    }
    return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
  }

  @Test
  void a_pair_that_occurs_once_is_not_merged() {
    assertThat(Subwords.learn("ab ab cd".getBytes(UTF_8), 1000).names())
        .hasSize(257)
        .endsWith("ab");
  }

  @Test
  void the_sample_of_a_long_text_reaches_its_end() {
    byte[] text = ("aa ".repeat(3 << 20) + "zz ".repeat(100_000)).getBytes(UTF_8);

    assertThat(Subwords.learn(text, 300).names()).contains("Ġaa", "Ġzz");
  }

  @Test
  void the_file_restores_the_subwords_and_rejects_a_foreign_merge(@TempDir Path folder)
      throws IOException {
    Subwords subwords = Subwords.learn("ab ab abc abc".getBytes(UTF_8), 300);
    Path file = folder.resolve(TokenizerFile.NAME);
    TokenizerFile.write(file, subwords);

    assertThat(TokenizerFile.read(file).merges()).isEqualTo(subwords.merges()).isNotEmpty();

    Files.writeString(file, Files.readString(file).replace("[ \"a\", \"b\" ]", "[ \"b\", \"a\" ]"));
    assertThatThrownBy(() -> TokenizerFile.read(file))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("merge 1");
  }
}
