package org.actornas.text.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.text.subword.Subwords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentsTest {
  private static final Reading READING =
      new Reading(300, Reading.Tokens.SUBWORDS, "text", true, Reading.Listing.GIT);

  @TempDir private Path folder;

  private Path records(int count, IntFunction<String> record) throws IOException {
    return Files.write(
        folder.resolve("a.jsonl"), IntStream.range(0, count).mapToObj(record).toList());
  }

  private static Corpus load(Path path) {
    return RawText.read(path, READING).tokenize(READING);
  }

  private static String text(Corpus corpus, Split split) {
    return new TextDecoder(corpus.lexicon()).text(corpus.tokens(split));
  }

  @ParameterizedTest
  @CsvSource({"2000,1", "400,12", "60,100", "300,250"})
  void each_record_ends_with_the_token_and_no_short_one_is_cut(int count, int lines)
      throws IOException {
    Corpus corpus =
        load(
            records(
                count,
                number ->
                    "{\"text\": \"#%04d%s.\"}".formatted(number, "\\na verse".repeat(lines))));

    assertThat(
            Stream.of(Split.values())
                .flatMap(split -> Stream.of(text(corpus, split).split("(?<=\0)"))))
        .hasSize(count)
        .allMatch(one -> one.matches("#\\d{4}(\na verse){%d}\\.\n\0".formatted(lines)));
    assertThat(corpus.vocabulary().word(Subwords.END)).isEqualTo("<|endoftext|>");
    assertThat(corpus.vocabulary().words()).noneMatch(name -> name.contains("\u0100"));
  }

  @Test
  void each_file_of_a_folder_is_a_document_and_the_ends_have_no_bytes() throws IOException {
    for (int number = 100; number < 400; number++) {
      Files.writeString(folder.resolve(number + ".txt"), "a line\nof file " + number + "\n");
    }
    Corpus corpus = load(folder);
    Subwords subwords = corpus.lexicon().subwords().orElseThrow();

    assertThat(text(corpus, Split.TRAIN))
        .startsWith("a line\nof file 100\n\0a line\nof file 101\n\0");
    assertThat(
            Stream.of(Split.values())
                .flatMapToInt(split -> IntStream.of(corpus.tokens(split)))
                .map(subwords::length)
                .sum())
        .isEqualTo(300 * "a line\nof file 100\n".length());
  }

  @Test
  void written_splits_keep_their_ends() throws IOException {
    Corpus corpus = load(records(500, number -> "{\"text\": \"name %d\"}".formatted(number)));
    CorpusFolder.write(folder.resolve("splits"), corpus);

    assertThat(folder.resolve("splits/train.txt"))
        .content()
        .startsWith("name 0\n<|endoftext|>name 1\n");
    assertThat(load(folder.resolve("splits")).hash()).isEqualTo(corpus.hash());
  }

  @Test
  void a_single_file_has_no_end_and_without_the_key_its_name_is_text() throws IOException {
    Path plain = Files.writeString(folder.resolve("plain.txt"), "a line\n".repeat(900));
    Path marked =
        Files.writeString(folder.resolve("marked.txt"), "a line<|endoftext|>".repeat(900));
    Reading without = new Reading(300, Reading.Tokens.SUBWORDS, "text");

    assertThat(load(plain).hash()).isEqualTo(RawText.read(plain, without).tokenize(without).hash());
    assertThat(load(marked).lexicon().hasDocuments()).isTrue();
    assertThat(text(RawText.read(marked, without).tokenize(without), Split.TRAIN))
        .startsWith("a line<|endoftext|>a");
  }

  @Test
  void a_model_of_single_lines_begins_after_the_end_of_a_document() throws IOException {
    Lexicon names =
        load(records(500, number -> "{\"text\": \"name %d\"}".formatted(number))).lexicon();
    Lexicon poems =
        load(records(500, number -> "{\"text\": \"a\\nb\\nc %d\"}".formatted(number))).lexicon();

    assertThat(names.idsAfterLineEnd(List.of())).containsExactly(Subwords.END);
    assertThat(poems.idsAfterLineEnd(List.of())).containsExactly('\n');
  }

  @Test
  void messages_become_lines_that_begin_with_their_role() throws IOException {
    Corpus corpus =
        load(
            records(
                100,
                number ->
                    """
        {"id": "7", "messages": [{"role": "system", "content": "Be brief."}, \
        {"role": "user", "content": [{"type": "text", "text": "Hi"}, {"type": "image"}]}, \
        {"role": "assistant", "content": null}, {"role": "assistant", "content": "A\\nB"}]}"""));

    assertThat(text(corpus, Split.TRAIN))
        .startsWith("System: Be brief.\nUser: Hi\nAssistant: A\nB\n\0System");
    assertThat(corpus.lexicon().conventions().conversations()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"from\": \"gpt\", \"said\": \"a\"}",
        "{\"role\": \"user\", \"content\": 1}",
        "\"a\""
      })
  void a_wrong_message_is_named_with_its_line(String message) throws IOException {
    Path file =
        records(
            3, number -> number < 2 ? "{\"text\": \"a\"}" : "{\"messages\": [" + message + "]}");

    assertThatThrownBy(() -> load(file))
        .hasMessageContainingAll("a.jsonl line 3: message 1 has no", "\"role\": \"user\"");
  }

  @Test
  void a_text_with_both_line_ends_takes_either() {
    Conventions mixed = Conventions.of("a\nb\nc\r\n".getBytes(UTF_8));
    Conventions mostlyUnix = Conventions.of(("a\n".repeat(99) + "c\r\n").getBytes(UTF_8));

    assertThat(mixed.adapted("a\r\nb\nc\r")).isEqualTo("a\r\nb\nc\n");
    assertThat(mixed.doubt("a\r\n".getBytes(UTF_8))).isEmpty();
    assertThat(mostlyUnix.adapted("a\r\n")).isEqualTo("a\n");
    assertThat(mostlyUnix.doubt("a\r\n".getBytes(UTF_8)).orElseThrow())
        .contains("CR LF", "trained on LF");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void the_subwords_of_an_earlier_model_tell_its_line_ends(String end) {
    Subwords subwords =
        Subwords.learn(
            ("a b" + end + "  c" + end + end + "d" + end).repeat(50).getBytes(UTF_8), 300);

    assertThat(Conventions.of(subwords).lineEnds()).containsExactly(end);
  }

  @Test
  void an_end_may_stand_on_a_line_of_its_own() throws IOException {
    Files.writeString(folder.resolve("a.txt"), "\na\r\n<|endoftext|>\r\n".repeat(900));
    Files.writeString(folder.resolve("b.txt"), "\n\nb");

    assertThat(text(load(folder), Split.TRAIN))
        .startsWith("a\r\n\0a\r\n\0")
        .endsWith("a\r\n\0b\n\0");
  }

  @Test
  void the_folder_of_a_stored_run_is_read_without_its_conversations() throws IOException {
    Path chat = records(1, any -> "{\"messages\": [{\"role\": \"user\", \"content\": \"Hi\"}]}");
    Path book = Files.writeString(folder.resolve("book.txt"), "a");

    assertThat(RawText.files(folder, READING)).containsExactly(chat, book);
    assertThat(
            RawText.files(
                folder,
                new Reading(
                    0,
                    Reading.Tokens.SUBWORDS,
                    "text",
                    true,
                    Reading.Listing.GITIGNORE,
                    Reading.Formats.BASIC)))
        .containsExactly(book);
  }
}
