package org.actornas.text.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.actornas.text.subword.AnyText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RawTextTest {
  private static final Reading READING = new Reading(300, Reading.Tokens.SUBWORDS, "text");
  private static final String BOOK = chapter("The king’s café, 国王.\r\n    Indented", 200);

  @TempDir private Path folder;

  private static String chapter(String words, int lines) {
    return IntStream.range(0, lines)
        .mapToObj(line -> words + " " + line + "\n")
        .collect(Collectors.joining());
  }

  private Path file(String name, byte[] bytes) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.write(folder.resolve(name), bytes);
  }

  private Path file(String name, String text) throws IOException {
    return file(name, text.getBytes(UTF_8));
  }

  private static Corpus load(Path path) {
    return RawText.read(path, READING).tokenize(READING);
  }

  @Test
  void the_credentials_of_a_folder_are_no_text() throws IOException {
    file(
        "a.txt",
        IntStream.range(0, 500).mapToObj("line %d\n"::formatted).collect(Collectors.joining()));
    file("id_rsa", "a private key");
    Reading strict =
        new Reading(
            256,
            Reading.Tokens.SUBWORDS,
            "text",
            false,
            Reading.Listing.ALL,
            Reading.Formats.STRICT,
            Reading.Splits.DISTINCT);

    Corpus corpus = RawText.read(folder, strict).tokenize(strict);

    assertThat(lines(corpus, Split.values())).hasSize(500).allMatch(one -> one.startsWith("line"));
    assertThat(corpus.note().orElseThrow()).contains("1 with a credential (id_rsa)");
  }

  private static String text(Corpus corpus, Split split) {
    return new TextDecoder(corpus.lexicon()).text(corpus.tokens(split));
  }

  private static List<String> lines(Corpus corpus, Split... splits) {
    return Stream.of(splits).flatMap(split -> text(corpus, split).lines()).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
  void a_byte_order_mark_and_the_encoding_change_no_token(String encoding) throws IOException {
    Path marked = file("marked.txt", ("\uFEFF" + BOOK).getBytes(Charset.forName(encoding)));

    assertThat(load(marked).hash()).isEqualTo(load(file("plain.txt", BOOK)).hash());
  }

  @Test
  void gzip_and_json_lines_give_the_tokens_of_their_text() throws IOException {
    JsonMapper json = new JsonMapper();
    Path packed = folder.resolve("book.jsonl.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      for (String record : BOOK.split("\n")) {
        out.write((json.writeValueAsString(Map.of("text", record)) + "\n").getBytes(UTF_8));
      }
    }

    assertThat(load(packed).hash()).isEqualTo(load(file("plain.txt", BOOK)).hash());
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 1000, 5000, 30_000})
  void the_splits_have_each_byte_of_any_text_once(int runs) throws IOException {
    byte[] text =
        ("a" + AnyText.of(runs, runs).replace("\n", runs % 3 == 0 ? "" : "\n")).getBytes(UTF_8);
    Corpus corpus = load(file("any.txt", text));
    String all =
        Stream.of(Split.values()).map(split -> text(corpus, split)).collect(Collectors.joining());

    assertThat(all.codePoints().sorted().toArray())
        .isEqualTo(new String(text, UTF_8).codePoints().sorted().toArray());
  }

  @Test
  void a_sorted_text_is_judged_on_long_passages_from_all_its_parts() throws IOException {
    Corpus corpus = load(file("sorted.txt", chapter("line", 40_000)));

    for (Split split : Split.values()) {
      int[] numbers =
          lines(corpus, split).stream()
              .mapToInt(line -> Integer.parseInt(line.substring(5)))
              .toArray();
      assertThat(numbers).isSorted().hasSizeBetween(1900, split == Split.TRAIN ? 36_200 : 2200);
      assertThat(IntStream.of(numbers).average().orElseThrow())
          .isCloseTo(20_000, withinPercentage(12));
      assertThat(
              IntStream.range(1, numbers.length)
                  .filter(i -> numbers[i] != numbers[i - 1] + 1)
                  .count())
          .isBetween(3L, 10L);
    }
  }

  @Test
  void validation_and_test_stop_growing_with_the_text() throws IOException {
    RawText text =
        RawText.read(file("long.txt", chapter("a line of a long text", 400_000)), READING);

    assertThat(List.of(text.bytes(Split.VALID), text.bytes(Split.TEST)))
        .allSatisfy(bytes -> assertThat(bytes).isCloseTo(256 << 10, within(1000)));
  }

  @Test
  void short_files_stay_whole_and_in_the_order_of_their_numbers() throws IOException {
    for (int number = 1; number <= 200; number++) {
      file("chapter " + number + ".md", (number + "\n").repeat(39) + number);
    }
    Corpus corpus = load(folder);

    for (Split split : Split.values()) {
      List<Integer> numbers = lines(corpus, split).stream().map(Integer::valueOf).toList();
      assertThat(numbers)
          .isNotEmpty()
          .isSorted()
          .allMatch(number -> Collections.frequency(numbers, number) == 40);
    }
  }

  @Test
  void a_folder_says_what_it_has_left_out() throws IOException {
    file("src/a.py", chapter("kept", 500));
    file("src/copy.py", chapter("kept", 500).replace("\n", "\r\n"));
    file("src/.gitignore", "*.log\n");
    file("src/out.log", "ignored\n");
    file("package.json", "{\"name\": \"kept\"}\n");
    file("empty.txt", "");
    file("picture.png", new byte[] {(byte) 0x89, 'P', 0, 1});
    file("paper.pdf", "%PDF-1.4\n%âãÏÓ\n".getBytes(StandardCharsets.ISO_8859_1));
    file("runs/first/config.conf", "nas {}");
    file("runs/first/history.jsonl", "{}");
    Files.createSymbolicLink(folder.resolve("loop"), folder);
    Corpus corpus = load(folder);

    assertThat(lines(corpus, Split.values()))
        .hasSize(501)
        .doesNotHaveDuplicates()
        .allMatch(line -> line.contains("kept"));
    assertThat(corpus.note().orElseThrow())
        .endsWith(
            "of 2 files. Left out: 1 hidden (src/.gitignore); 1 ignored by Git (src/out.log); 1 written by nas (runs/); 1 a link to a folder (loop/); 1 binary (picture.png); 1 not readable as text (paper.pdf); 1 repeating another file (src/copy.py).");
    assertThat(corpus.doubt().orElseThrow()).contains("paper.pdf line 2");

    file("latin.txt", "café\n".getBytes(StandardCharsets.ISO_8859_1));
    assertThatThrownBy(() -> load(folder)).hasMessageContainingAll("latin.txt line 1", "iconv");
  }

  @Test
  void a_folder_of_data_that_git_ignores_entirely_is_read() throws IOException {
    Files.createDirectory(folder.resolve(".git"));
    file(".gitignore", "*.txt\n");
    file("data/book.txt", BOOK);

    assertThat(load(folder.resolve("data")).hash())
        .isEqualTo(load(folder.resolve("data/book.txt")).hash());
  }

  @Test
  void written_splits_are_read_as_the_same_corpus() throws IOException {
    Corpus corpus = load(file("book.txt", BOOK));
    CorpusFolder.write(folder, corpus);

    assertThat(load(folder).hash()).isEqualTo(corpus.hash());
    assertThat(load(folder).note().orElseThrow())
        .endsWith("of train.txt / valid.txt / test.txt, and no other file.");

    file("test.txt", Files.readAllBytes(folder.resolve("valid.txt")));
    assertThat(load(folder).doubt().orElseThrow()).contains("the same text");
  }

  @ParameterizedTest
  @CsvSource({
    "train.txt test.txt, split anew",
    "train/a.txt valid/a.txt test/a.txt, split anew",
    "train-0.txt train-1.txt valid.txt test.txt, split anew",
    "main.py needs-train.txt needs-dev.txt needs-test.txt, split anew",
    "train.txt train2.txt valid.txt test.txt, also has train2.txt",
    "tales-train.txt tales-valid.txt tales-test.txt README.md,",
    "train.py test.py,"
  })
  void splits_that_would_not_be_kept_are_rejected(String names, String fault) throws IOException {
    for (String name : names.split(" ")) {
      file(name, chapter(name, 300));
    }

    if (fault == null) {
      assertThat(load(folder).doubt()).isEmpty();
    } else {
      assertThatThrownBy(() -> load(folder)).hasMessageContaining(fault);
    }
  }

  @Test
  void json_that_is_most_of_a_folder_gives_a_warning() throws IOException {
    file("book.txt", BOOK);
    file("settings.json", "{\"a\": 1}");
    assertThat(load(folder).doubt()).isEmpty();

    file("shard.json", "{\"text\": \"a\"}\n".repeat(2000));
    assertThat(load(folder).doubt().orElseThrow()).contains("looks like JSON");
  }

  @Test
  void a_model_starts_after_the_line_end_that_its_text_has() throws IOException {
    for (String end : List.of("\n", "\r\n")) {
      Lexicon lexicon = load(file("book.txt", chapter("a line", 500).replace("\n", end))).lexicon();

      assertThat(new TextDecoder(lexicon).text(lexicon.idsAfterLineEnd(List.of()))).isEqualTo(end);
    }
  }

  @Test
  void a_limit_cuts_a_text_without_line_ends_between_characters() throws IOException {
    Path text =
        file(
            "long.txt",
            new String(new SplittableRandom(1).ints(50_000, 0x4E00, 0x9000).toArray(), 0, 50_000));
    Corpus cut = load(text).scoringAtMost(1000);
    byte[] bytes = cut.lexicon().subwords().orElseThrow().decode(cut.tokens(Split.TEST));

    assertThat(new String(bytes, UTF_8)).hasSizeBetween(300, 600).doesNotContain("\uFFFD");
  }

  @Test
  void an_error_names_why_there_is_no_text() throws IOException {
    assertThatThrownBy(() -> load(folder))
        .isInstanceOf(CorpusException.class)
        .hasMessageContaining("has no text");
    Path binary = file("a.bin", new byte[] {1, 2, 0, 3, 4, 5, 6, 7});
    assertThatThrownBy(() -> load(folder))
        .hasMessageContainingAll("has no text", "1 binary (a.bin)");
    assertThatThrownBy(() -> load(binary)).hasMessageContaining("NUL byte");
    assertThatThrownBy(() -> load(file("empty.txt", "")))
        .hasMessageContaining("empty.txt is empty");
    assertThatThrownBy(() -> load(file("short.txt", "Too short.\n")))
        .hasMessageContaining("only 11 bytes");
    assertThatThrownBy(() -> load(folder.resolve("absent"))).hasMessageContaining("does not exist");
  }

  @Test
  void the_raw_glosses_keep_their_hash_on_which_stored_runs_depend() {
    Corpus glosses = GlossCorpus.raw().tokenize(new Reading(2000, Reading.Tokens.SUBWORDS, "text"));

    assertThat(text(glosses, Split.TRAIN))
        .startsWith(
            "that which is perceived or known or inferred to have its own distinct existence (living or nonliving)\n");
    assertThat(glosses.tokens(Split.TEST)).hasSize(86_792);
    assertThat(glosses.hash()).startsWith("0ea679ad3cdc467ef931e12ee0d82949");
  }

  @Test
  void a_character_waits_for_its_bytes_and_broken_ones_are_dropped() throws IOException {
    TextDecoder decoder = new TextDecoder(load(file("book.txt", BOOK)).lexicon());

    assertThat(
            IntStream.of(0xE5, 0x9B, 0xBD, 0x80, 0xE5, 'a', 0xFF).mapToObj(id -> decoder.text(id)))
        .containsExactly("", "", "国", "", "", "a", "");
  }

  @Test
  void gzip_is_measured_on_the_bytes_of_the_split() throws IOException {
    Corpus corpus = load(file("book.txt", chapter("line", 10_000)));
    byte[] test = text(corpus, Split.TEST).getBytes(UTF_8);
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(test);
    }

    assertThat(corpus.gzipBitsPerByte(Split.TEST).orElseThrow())
        .isCloseTo(8.0 * packed.size() / test.length, withinPercentage(3));
  }

  @Test
  void a_limit_keeps_whole_lines_from_all_parts_of_the_scored_splits() throws IOException {
    Corpus whole =
        CorpusFolder.load(file("long.txt", chapter("a b", 50_000).repeat(2)), Reading.words(0));
    Corpus cut = whole.scoringAtMost(2000);
    List<Integer> numbers =
        lines(cut, Split.TEST).stream()
            .map(line -> Integer.valueOf(line.replace("a b ", "")))
            .toList();

    assertThat(cut.tokens(Split.TRAIN)).isEqualTo(whole.tokens(Split.TRAIN));
    assertThat(cut.tokens(Split.VALID)).hasSizeBetween(1900, 2100);
    assertThat(numbers).isSorted().startsWith(45_000).anyMatch(number -> number > 49_600);
    assertThat(whole.scoringAtMost(20_000).hash()).isEqualTo(whole.hash());
  }

  private void git(String where, String... arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
    assertThat(
            new ProcessBuilder(command).directory(folder.resolve(where).toFile()).start().waitFor())
        .isZero();
  }

  @Tag("integration")
  @ParameterizedTest
  @CsvSource({
    "GIT,.notes/tracked.md build/tracked.md clone/own.txt new.md tracked.txt",
    "GITIGNORE,new.md",
    "ALL,.gitignore .notes/cache.md .notes/tracked.md build/made.md build/tracked.md clone/own.txt new.md output.txt tracked.txt"
  })
  void a_repository_gives_the_files_of_its_listing(Reading.Listing listing, String expected)
      throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/git")), "needs git");
    for (String name :
        ".env .notes/cache.md .notes/tracked.md build/made.md build/tracked.md clone/own.txt new.md output.txt tracked.txt"
            .split(" ")) {
      file(name, name);
    }
    file(".gitignore", "*.txt\nbuild/\n");
    git("", "init");
    git("clone", "init");
    git("", "add", "-f", ".gitignore", ".notes/tracked.md", "build/tracked.md", "tracked.txt");

    assertThat(
            RawText.files(folder, new Reading(0, Reading.Tokens.SUBWORDS, "text", false, listing)))
        .map(path -> folder.relativize(path).toString())
        .containsExactly(expected.split(" "));
  }
}
