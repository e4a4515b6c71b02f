package org.actornas.text.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.actornas.text.corpus.Reading.Tokens;
import org.actornas.text.file.TextFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One text, saved in the ways in which people and their programs save it. */
class SavedTextsTest {
  private static final String TEXT = "the caf\u00E9 opens\n\nwe go\n";
  private static final String TOKENS = "the caf\u00E9 opens <eos> <eos> we go <eos>";
  private static final Reading WORDS = Reading.words(0);
  private static final Reading CHARACTERS = new Reading(0, Tokens.CHARACTERS, "text");
  private static final Reading STORED = new Reading(0, Tokens.ASCII_WORDS, "");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r", "\r\r\n", "\n\r", "\u0085", "\u2028", "\u2029"})
  void every_line_end_ends_one_line(String end) throws IOException {
    assertThat(tokens(TEXT.replace("\n", end), WORDS)).isEqualTo(TOKENS);
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 0xC, 0x1F, 0xA0, 0x1680, 0x2003, 0x2007, 0x200B, 0x202F, 0x205F, 0x3000})
  void every_space_separates_words(int space) throws IOException {
    assertThat(tokens(TEXT.replace(' ', (char) space), WORDS)).isEqualTo(TOKENS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFFthe caf\u00E9 opens\n\uFEFF\n\uFEFFwe go\n\uFEFF",
        "the cafe\u0301 opens\n\nwe go",
        "the caf\u00E9 opens\r\n\nwe go\r\u001A"
      })
  void marks_and_separate_accents_do_not_change_the_words(String text) throws IOException {
    assertThat(tokens(text, WORDS)).isEqualTo(TOKENS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
  void two_joined_files_are_read_in_every_form_of_unicode_and_with_gzip(String encoding)
      throws IOException {
    byte[] one = TEXT.getBytes(Charset.forName(encoding));

    assertThat(train(load(twice(one), WORDS))).isEqualTo(TOKENS + " " + TOKENS);
    Path packed = Files.write(folder.resolve("a.txt.GZ"), twice(gzip(one)));
    assertThat(TextFile.read(packed)).isEqualTo(TEXT + TEXT);
  }

  @Test
  void the_rules_of_stored_runs_keep_every_other_character_in_its_word() throws IOException {
    Corpus corpus = load("\uFEFFa\rb\n\uFEFFc\u00A0d e\u0301\u2028\n\r".getBytes(UTF_8), STORED);

    assertThat(train(corpus)).isEqualTo("a b <eos> \uFEFFc\u00A0d e\u0301\u2028 <eos> <eos>");

    assertThat(tokens("{\"text\": \"a\"}\n", STORED)).isEqualTo("{\"text\": \"a\"} <eos>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'id': 1, 'text': 'the caf\\u00e9 opens'}\n{'text': ''}\n\n{'text': 'we go', 'x': NaN}",
        "{'meta': {'text': 'no'}, 'text': 'the caf\u00E9 opens\\n\\nwe go\\n'}\r\n",
        "\uFEFF{'text':'the caf\u00E9 opens\\r\\n'}\r\uFEFF{'text':'\\nwe\\u00a0go'}\r",
        "[\n  {\n    'text': 'the caf\u00E9 opens'\n  },\n  {'text': '\\nwe go'}\n]\n",
        "['the caf\u00E9 opens', '', 'we go']"
      })
  void json_records_give_their_text(String json) throws IOException {
    assertThat(tokens(json.replace('\'', '"'), WORDS)).isEqualTo(TOKENS);
  }

  @Test
  void another_field_can_have_the_text_and_half_a_character_is_replaced() throws IOException {
    assertThat(tokens("{\"body\": \"a \\ud83d\"}", new Reading(0, Tokens.WORDS, "body")))
        .isEqualTo("a \uFFFD <eos>");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"id": 1, "body": "b"} | line 2: the JSON record has no field 'text'. Its fields with a string are [body].
          {"a": {"text": "b"}}   | line 2: the JSON record has no field with a string.
          {"text": true}         | line 2: the JSON field 'text' is true.
          {"text": ["a"]}        | line 2: the JSON field 'text' is a list.
          17                     | line 2: found 17 in place of a JSON record.
          {"text": "cut sh       | looks like JSON, but line 2 is not valid
          {"text": "a"           | looks like JSON, but line 2 is not valid
          plain words            | read the file as plain text with --set corpus.text-field=
          """)
  void a_wrong_record_is_named_with_its_line(String second, String message) {
    assertThatThrownBy(() -> tokens("{\"text\": \"a\"}\n" + second, WORDS))
        .isInstanceOf(CorpusException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\"Yes\", she said\n",
        "{a brace} begins it\n",
        "[1] is a note\n",
        "text is what we read, mostly\n",
        "\u6211\u4EEC \u559C\u6B22 \u8BFB \u4E66\n"
      })
  void an_ordinary_text_raises_no_doubt(String text) throws IOException {
    assertThat(load(text.getBytes(UTF_8), WORDS).doubt()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'text': 'a'}                             | .jsonl
          ["tag", "x"] hello                        | .jsonl
          {"a": 1} said he                          | .jsonl
          id,text,label                             | .csv
          version https://git-lfs.github.com/spec/v1 | git lfs pull
          """)
  void a_text_that_would_be_misread_is_rejected_with_a_remedy(String line, String remedy) {
    assertThatThrownBy(() -> tokens(line + "\n", WORDS))
        .hasMessageContainingAll("train.txt", remedy);
  }

  @Test
  void an_empty_field_reads_json_as_plain_text() throws IOException {
    assertThat(tokens("{\"a\": b} c\n", new Reading(0, Tokens.WORDS, "")))
        .isEqualTo("{\"a\": b} c <eos>");
  }

  @Test
  void a_valid_text_may_have_any_character_but_nul() throws IOException {
    String text = "a\uFFFD\uFFFE\uD83D\uDC00".repeat(50_000);
    assertThat(TextFile.read(Files.writeString(folder.resolve("a.txt"), text))).isEqualTo(text);
  }

  @Test
  void characters_are_code_points_with_one_token_between_words() throws IOException {
    Corpus corpus = load(" \u65E5\uD83D\uDE42 \t e\u0301 <unk> \r\nb".getBytes(UTF_8), CHARACTERS);
    CorpusFolder.write(folder.resolve("copy"), corpus);

    assertThat(train(corpus))
        .isEqualTo("\u65E5 \uD83D\uDE42 <space> \u00E9 <space> <unk> <eos> b <eos>");
    assertThat(CorpusFolder.load(folder.resolve("copy"), Reading.words(0)).hash())
        .isEqualTo(corpus.hash());
  }

  @ParameterizedTest
  @CsvSource({
    "train.txt.gz, val.txt, test.txt",
    "TRAIN.TXT, Dev.txt, Test.txt.txt",
    "wiki.train.raw, wiki.valid.raw, wiki.test.raw",
    "news_training.text, news-validation, news-test-00000.tokens.gz",
    "news.train, news.dev, news.test"
  })
  void the_usual_names_are_found_among_other_files(String train, String valid, String test)
      throws IOException {
    for (String other :
        new String[] {
          "train.py",
          "._train.txt",
          "train_test_split.txt",
          "requirements-dev.txt",
          "test_results.json"
        }) {
      Files.writeString(folder.resolve(other), "other");
    }
    save(train, "a b c");
    save(valid, "b");
    save(test, "c");

    Corpus corpus = CorpusFolder.load(folder, WORDS);

    assertThat(train(corpus)).isEqualTo("a b c <eos>");
    assertThat(text(corpus, Split.VALID)).isEqualTo("b <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("c <eos>");
  }

  @ParameterizedTest
  @CsvSource({
    "train.en val.en test.en train_labels.txt val_labels.txt test_labels.txt, several sets",
    "train.json val.json test.json train_ids.txt val_ids.txt test_ids.txt, several sets",
    "train.txt test.txt requirements-dev.txt, no valid split",
    "train.txt valid.txt test_results.json, no test split"
  })
  void files_that_may_not_be_the_text_are_named_and_not_read(String files, String message)
      throws IOException {
    String[] names = files.split(" ", -1);
    for (String name : names) {
      Files.writeString(folder.resolve(name), "a b");
    }

    assertThatThrownBy(() -> CorpusFolder.load(folder, WORDS))
        .hasMessageContaining(message)
        .hasMessageContainingAll(names);
  }

  @ParameterizedTest
  @ValueSource(ints = {8165, 8166, 8167, 8168, 8169, 8170, 8171, 8172, 8173, 8174, 20_000})
  void a_long_first_record_is_json_wherever_the_look_at_its_start_ends(int length)
      throws IOException {

    assertThat(
            tokens(
                "{\"id\": \"%s\", \"ok\": [false, 1.5], \"text\": \"a\"}"
                    .formatted("x".repeat(length)),
                WORDS))
        .isEqualTo("a <eos>");
  }

  @Test
  void numbered_parts_that_would_not_be_read_are_rejected() throws IOException {
    for (String name : new String[] {"train2.txt", "train_part2.txt", "test_results_3.json"}) {
      Files.writeString(folder.resolve(name), "other");
    }

    assertThatThrownBy(() -> tokens(TEXT, WORDS))
        .hasMessageContaining("also has train2.txt, train_part2.txt, but only");
  }

  @Test
  void a_standard_name_wins_over_the_other_names() throws IOException {
    Files.writeString(folder.resolve("train.jsonl"), "{\"text\": \"other\"}");
    Files.writeString(folder.resolve("dev.txt"), "other");

    assertThat(tokens(TEXT, WORDS)).isEqualTo(TOKENS);
  }

  @Test
  void one_file_is_split_at_the_line_ends_after_90_and_95_percent() throws IOException {
    Corpus corpus =
        oneFile(IntStream.range(0, 50).mapToObj(i -> "a a w" + i % 7).collect(joining("\n")));

    assertThat(corpus.name()).isEqualTo("book.txt");
    assertThat(corpus.tokens(Split.TRAIN)).hasSize(180);
    assertThat(text(corpus, Split.VALID)).isEqualTo("a a w3 <eos> a a w4 <eos> a a w5 <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("a a w6 <eos> a a w0 <eos>");
  }

  @Test
  void one_long_line_is_broken_and_loses_no_word() throws IOException {
    // so many different words that their numbers need one, two and three bytes, in several blocks
    String line = IntStream.range(0, 99_999).mapToObj(i -> "w" + i % 20_000).collect(joining(" "));

    Corpus corpus = oneFile(line);

    assertThat(corpus.tokens(Split.TRAIN)).hasSize(92_501);
    assertThat(corpus.tokens(Split.VALID)).hasSize(5_001);
    assertThat(Arrays.stream(Split.values()).map(split -> text(corpus, split)).collect(joining()))
        .endsWith(" <eos>")
        .satisfies(all -> assertThat(all.replace("<eos>", "").strip()).isEqualTo(line));
  }

  @Test
  void a_file_that_is_too_short_to_split_or_a_table_without_the_column_is_rejected()
      throws IOException {
    Path table = Files.writeString(folder.resolve("reviews.csv"), "a,b\n".repeat(100));

    assertThatThrownBy(() -> oneFile("\u6211\u4EEC\u559C\u6B22\u8BFB\u4E66\n"))
        .hasMessageContaining("book.txt has 2 tokens");
    assertThatThrownBy(() -> CorpusFolder.load(table, WORDS))
        .hasMessageContaining("reviews.csv is a table");
  }

  private void save(String name, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    Files.write(folder.resolve(name), name.endsWith(".gz") ? gzip(bytes) : bytes);
  }

  private Corpus oneFile(String text) throws IOException {
    return CorpusFolder.load(Files.writeString(folder.resolve("book.txt"), text), WORDS);
  }

  private String tokens(String text, Reading reading) throws IOException {
    return train(load(text.getBytes(UTF_8), reading));
  }

  private Corpus load(byte[] bytes, Reading reading) throws IOException {
    for (Split split : Split.values()) {
      Files.write(folder.resolve(split.label() + ".txt"), bytes);
    }
    return CorpusFolder.load(folder, reading);
  }

  private static byte[] twice(byte[] bytes) {
    byte[] both = Arrays.copyOf(bytes, 2 * bytes.length);
    System.arraycopy(bytes, 0, both, bytes.length, bytes.length);
    return both;
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }

  private static String train(Corpus corpus) {
    return text(corpus, Split.TRAIN);
  }

  private static String text(Corpus corpus, Split split) {
    return Arrays.stream(corpus.tokens(split))
        .mapToObj(corpus.vocabulary()::word)
        .collect(joining(" "));
  }
}
