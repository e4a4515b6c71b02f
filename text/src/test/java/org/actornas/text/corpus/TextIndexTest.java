package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextIndexTest {
  private static final int LAST = TextIndex.CONTEXT - 1;

  private record Match(int successor, int length) {}

  /** Returns a context with its latest token first. */
  private static int[] context(int[] text, int place) {
    return IntStream.rangeClosed(0, LAST).map(back -> text[Math.max(0, place - back)]).toArray();
  }

  private static List<Match> matches(TextIndex index, int[] text, int last, int place) {
    int[] successors = new int[10];
    int[] lengths = new int[10];
    return IntStream.range(
            0,
            index.match(
                text,
                last,
                index
                    .ranks(Arrays.copyOfRange(text, last - LAST, Math.min(text.length, last + 3)))[
                    0],
                place,
                successors,
                lengths))
        .mapToObj(i -> new Match(successors[i], lengths[i]))
        .toList();
  }

  private static List<Match> bySorting(int[] text, IntPredicate visible, int[] wanted) {
    List<Integer> sorted =
        IntStream.range(0, text.length - 1)
            .filter(visible)
            .filter(at -> text[at] == wanted[0])
            .boxed()
            .sorted(Comparator.comparing(at -> context(text, at), Arrays::compare))
            .toList();
    int rank =
        (int) sorted.stream().filter(at -> Arrays.compare(context(text, at), wanted) < 0).count();
    return sorted.subList(Math.max(0, rank - 5), Math.min(sorted.size(), rank + 5)).stream()
        .map(
            at ->
                new Match(
                    text[at + 1],
                    Math.floorMod(
                        Arrays.mismatch(context(text, at), wanted), TextIndex.CONTEXT + 1)))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 2000, 600_000})
  void matches_are_the_neighbours_among_the_sorted_contexts_outside_the_surroundings(
      int vocabulary) {
    int[] text =
        new SplittableRandom(1)
            .ints(1500, 0, 10)
            .map(draw -> draw < 2 ? draw : vocabulary - 1)
            .toArray();
    TextIndex index = new TextIndex(text, vocabulary, TextIndex.MOST_TOKENS);

    IntStream.iterate(LAST, place -> place < text.length, place -> place + 31)
        .forEach(
            place -> {
              assertThat(matches(index, text, place, TextIndex.ELSEWHERE))
                  .containsExactlyInAnyOrderElementsOf(
                      bySorting(text, at -> true, context(text, place)));
              assertThat(matches(index, text, place, place))
                  .containsExactlyInAnyOrderElementsOf(
                      bySorting(text, at -> Math.abs(at - place) > 30, context(text, place)));
            });
  }

  @Test
  void a_long_text_is_sampled_evenly_and_no_place_finds_its_own_successor() {
    int[] text = IntStream.range(0, 70_123).toArray();
    TextIndex index = new TextIndex(text, text.length, 20_000);

    assertThat(index.text()).hasSize(20_000).contains(0, 35_000, 69_949);
    assertThat(matches(index, text, 35_015, TextIndex.ELSEWHERE))
        .containsExactly(new Match(35_016, TextIndex.CONTEXT));
    assertThat(IntStream.range(LAST, text.length))
        .allMatch(place -> matches(index, text, place, place).isEmpty());
    assertThat(TextIndex.contents(40_000_000))
        .isEqualTo("a sample of its training text (32,000,000 tokens, 256.0 MB with the index)");
  }

  @Test
  void only_the_streams_of_the_training_split_have_a_place_in_the_index() {
    Corpus.Part part = new Corpus.Part("all", IntStream.range(0, 803).map(i -> i % 3).toArray());
    Corpus corpus = new Corpus("small", new Vocabulary(List.of("a", "b", "c")), part, part, part);

    assertThat(corpus.streams(Split.TRAIN, 4).forgetting(8).at(7, 5).history().place(2))
        .isEqualTo(407);
    assertThat(corpus.streams(Split.TEST, 4).apart().at(7, 5).history().place(2))
        .isEqualTo(TextIndex.ELSEWHERE);
    assertThat(corpus.index().text()).isEqualTo(corpus.tokens(Split.TRAIN));
  }

  @Test
  void the_beginning_of_an_excerpt_gets_an_even_sample_of_its_matches() {
    // A tenth of the tokens 5 follow the lowest token, and only those go on with 1.
    int[] text =
        IntStream.range(0, 1000)
            .flatMap(line -> line % 10 == 0 ? IntStream.of(0, 5, 1) : IntStream.of(3, 5, 2))
            .toArray();
    TextIndex sorted = new TextIndex(text, 6, TextIndex.MOST_TOKENS);
    TextIndex restored = new TextIndex(sorted.text(), sorted.order(), 6);
    int[] context =
        IntStream.range(0, TextIndex.CONTEXT)
            .map(at -> at == TextIndex.CONTEXT - 1 ? 5 : -1)
            .toArray();
    int[] after = new int[10];
    int found =
        restored.match(
            context,
            context.length - 1,
            restored.ranks(context)[0],
            TextIndex.EXCERPT,
            after,
            new int[10]);
    assertThat(after).hasSize(found).containsExactly(1, 2, 2, 2, 2, 2, 2, 2, 2, 2);
  }

  @Test
  void a_short_text_is_measured_in_kilobytes() {
    assertThat(TextIndex.contents(4_321)).contains("35 kB");
  }
}
