package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.text.corpus.Reading.Formats;
import org.actornas.text.corpus.Reading.Listing;
import org.actornas.text.corpus.Reading.Splits;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.document.Documents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopiesTest {
  @TempDir private Path folder;
  private final Random random = new Random(1);

  private List<String> lines(int count, int words) {
    return Stream.generate(
            () ->
                random
                    .ints(words, 1000, 9000)
                    .mapToObj(id -> "w" + id)
                    .collect(Collectors.joining(" ")))
        .limit(count)
        .toList();
  }

  private List<String> shuffledCopies(List<String> lines, int copies) {
    List<String> all = new ArrayList<>();
    IntStream.range(0, copies).forEach(any -> all.addAll(lines));
    Collections.shuffle(all, random);
    return all;
  }

  private static Corpus load(Path path, Tokens tokens, boolean documents, Splits splits) {
    boolean isRaw = tokens == Tokens.SUBWORDS;
    Reading reading =
        new Reading(
            isRaw ? 256 : 0, tokens, "text", documents, Listing.ALL, Formats.STRICT, splits);
    return isRaw ? RawText.read(path, reading).tokenize(reading) : CorpusFolder.load(path, reading);
  }

  private static Corpus raw(Path path) {
    return load(path, Tokens.SUBWORDS, true, Splits.DISTINCT);
  }

  private static String text(Corpus corpus, Split split) {
    return new TextDecoder(corpus.lexicon()).text(corpus.tokens(split));
  }

  private static List<String> lines(Corpus corpus, Split split) {
    return text(corpus, split).replace(Documents.END, "").lines().toList();
  }

  @ParameterizedTest
  @CsvSource({
    "SUBWORDS, false, 2, 6",
    "SUBWORDS, true, 5, 6",
    "SUBWORDS, true, 2, 2",
    "CHARACTERS, false, 2, 6"
  })
  void no_record_stands_in_the_training_split_and_in_a_measured_one(
      Tokens tokens, boolean documents, int copies, int words) throws IOException {
    List<String> records = lines(1000, words);
    Path file =
        Files.write(
            folder.resolve("a.jsonl"),
            shuffledCopies(records, copies).stream().map("{\"text\": \"%s\"}"::formatted).toList());

    Corpus corpus = load(file, tokens, documents, Splits.DISTINCT);

    assertThat(lines(corpus, Split.TRAIN))
        .doesNotContainAnyElementsOf(lines(corpus, Split.VALID))
        .doesNotContainAnyElementsOf(lines(corpus, Split.TEST));
    assertThat(Stream.of(Split.values()).flatMap(split -> lines(corpus, split).stream()).distinct())
        .containsExactlyInAnyOrderElementsOf(records);
    assertThat(corpus.note().orElseThrow()).contains("copies");
  }

  @Test
  void another_edition_with_other_line_breaks_leaves_the_training_split() throws IOException {
    List<String> book = lines(1500, 10);
    Files.write(folder.resolve("first.txt"), book);
    String unbroken = String.join(" ", book.subList(0, 1100));
    Files.writeString(folder.resolve("second.txt"), unbroken.replaceAll("(.{41}) ", "$1\r\n"));

    assertThat(load(folder, Tokens.SUBWORDS, true, Splits.SPREAD).repetition().share())
        .isGreaterThan(0.5);
    assertThat(raw(folder).repetition().share()).isLessThan(0.005);
  }

  @Test
  void a_further_text_is_not_scored_where_the_first_model_has_trained() throws IOException {
    List<String> old = lines(600, 6);
    Corpus first = raw(Files.write(folder.resolve("1.txt"), old));
    Files.write(folder.resolve("2.txt"), lines(500, 6));
    Corpus both = raw(folder);

    Corpus unseen = SeenLines.of(first, both).removedFrom(both);

    assertThat(lines(both, Split.TEST)).containsAnyElementsOf(lines(first, Split.TRAIN));
    for (Split split : List.of(Split.VALID, Split.TEST)) {
      assertThat(lines(unseen, split))
          .isNotEmpty()
          .doesNotContainAnyElementsOf(lines(first, Split.TRAIN));
    }
    assertThat(unseen.tokens(Split.TRAIN)).isEqualTo(both.tokens(Split.TRAIN));
    assertThat(first.isQuotedBy(old.get(0) + " " + old.get(1))).isTrue();
    assertThat(first.isQuotedBy(old.get(1) + " " + old.get(0))).isFalse();
  }

  @Test
  void a_formula_of_many_records_stays() throws IOException {
    String licence = lines(1, 60).getFirst();
    Path file =
        Files.write(
            folder.resolve("a.txt"),
            lines(500, 6).stream().map(line -> licence + "\n" + line).toList());

    assertThat(raw(file).hash()).isEqualTo(load(file, Tokens.SUBWORDS, true, Splits.SPREAD).hash());
  }

  @Test
  void splits_of_the_user_keep_their_test_and_lose_its_copies() throws IOException {
    List<String> all = lines(300, 6);
    Files.write(folder.resolve("train.txt"), all.subList(0, 200));
    Files.write(folder.resolve("valid.txt"), all.subList(250, 300));
    Files.write(folder.resolve("test.txt"), all.subList(190, 250));

    assertThat(lines(raw(folder), Split.TRAIN)).isEqualTo(all.subList(0, 190));
    assertThat(lines(raw(folder), Split.TEST)).isEqualTo(all.subList(190, 250));
    assertThat(lines(load(folder, Tokens.WORDS, false, Splits.DISTINCT), Split.TRAIN))
        .isEqualTo(all.subList(0, 190));

    Files.write(folder.resolve("test.txt"), all.subList(0, 200));
    assertThatThrownBy(() -> raw(folder))
        .hasMessageContainingAll("nearly all", "corpus.splits=spread");

    Files.write(folder.resolve("test.txt"), all.subList(250, 300));
    assertThatThrownBy(() -> raw(folder)).hasMessageContaining("are the same text");
  }

  @Test
  void a_text_of_many_copies_is_rejected_unless_it_has_few_different_lines() throws IOException {
    Path copied = Files.write(folder.resolve("a.txt"), shuffledCopies(lines(1000, 4), 30));
    Path formulas = Files.write(folder.resolve("b.txt"), shuffledCopies(lines(20, 4), 100));

    assertThatThrownBy(() -> raw(copied)).hasMessageContainingAll("a.txt", "corpus.splits=spread");
    assertThat(lines(raw(formulas), Split.TRAIN)).hasSizeGreaterThan(1700);
  }

  @Test
  void each_split_of_sorted_words_has_all_parts_of_the_file() throws IOException {
    Path file =
        Files.write(
            folder.resolve("a.txt"),
            IntStream.range(0, 4000)
                .mapToObj(line -> "part%d line".formatted(line / 1000))
                .toList());

    Corpus corpus = load(file, Tokens.WORDS, false, Splits.DISTINCT);

    for (Split split : Split.values()) {
      assertThat(text(corpus, split)).contains("part0", "part1", "part2", "part3");
    }
    assertThat(corpus.tokens(Split.TEST).length).isBetween(580, 620);
  }

  @Test
  void a_byte_of_latin_1_is_rejected_with_its_file_and_line_but_a_picture_is_left_out()
      throws IOException {
    String text = String.join("\n", lines(1000, 6));
    Files.writeString(folder.resolve("good.txt"), text);
    Files.writeString(
        folder.resolve("scan.pdf"), "%PDF-1.4\n\u00e2\u00e3", StandardCharsets.ISO_8859_1);
    Files.writeString(folder.resolve("metrics.jsonl"), "{\"loss\": 1}\n");
    assertThat(raw(folder).files().files()).hasSize(1);

    Path file =
        Files.writeString(
            folder.resolve("old.txt"), text + "\ncaf\u00e9\n", StandardCharsets.ISO_8859_1);

    for (Path path : List.of(file, folder)) {
      assertThatThrownBy(() -> raw(path)).hasMessageContainingAll("old.txt", "line 1001", "iconv");
    }
    assertThatThrownBy(() -> load(file, Tokens.WORDS, false, Splits.DISTINCT))
        .hasMessageContaining("line 1001");
  }

  @Test
  void a_folder_whose_table_lacks_the_column_is_rejected() throws IOException {
    Files.writeString(
        folder.resolve("reviews.csv"), "id,review\n1," + String.join("\n1,", lines(200, 6)));

    assertThatThrownBy(() -> raw(folder))
        .hasMessageContainingAll("reviews.csv", "corpus.text-field=NAME");
  }

  @ParameterizedTest
  @CsvSource({"customer, agent", "user, agent", "customer, assistant"})
  void conversations_without_the_roles_of_a_chat_are_rejected(String asks, String answers)
      throws IOException {
    Path file =
        Files.write(
            folder.resolve("a.jsonl"),
            lines(200, 6).stream()
                .map(
                    line ->
                        "{\"messages\": [{\"role\": \"%s\", \"content\": \"%s\"}, {\"role\": \"%s\", \"content\": \"Yes\"}]}"
                            .formatted(asks, line, answers))
                .toList());

    assertThatThrownBy(() -> raw(file)).hasMessageContainingAll("Rename", "'assistant'");
  }
}
