package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CorpusFolderTest {
  @TempDir Path folder;

  @Test
  void ids_descend_by_frequency_and_then_by_first_appearance() {
    write("c b a b\na d\n", "a\n", "a\n");

    Corpus corpus = load();

    // b, a and <eos> each occur twice, and first appear in that order
    assertThat(corpus.vocabulary().words()).containsExactly("b", "a", "<eos>", "c", "d");
    assertThat(corpus.tokens(Split.TRAIN)).containsExactly(3, 0, 1, 0, 2, 1, 4, 2);
  }

  @Test
  void every_line_ends_with_eos_an_empty_one_and_an_unfinished_one_too() {
    write("a a a\n\na", "a\n", "a");

    Corpus corpus = load();

    assertThat(text(corpus, Split.TRAIN)).isEqualTo("a a a <eos> <eos> a <eos>");
    assertThat(text(corpus, Split.VALID)).isEqualTo("a <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("a <eos>");
  }

  @Test
  void tabs_carriage_returns_and_repeated_blanks_separate_words() {
    write("  a\tb \r\n", "a  b\r\n", "\fb\u000Ba\n");

    Corpus corpus = load();

    assertThat(text(corpus, Split.TRAIN)).isEqualTo("a b <eos>");
    assertThat(text(corpus, Split.VALID)).isEqualTo("a b <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("b a <eos>");
  }

  @Test
  void words_keep_their_case_and_characters() {
    write("Straße straße 日本 🙂\n", "日本\n", "🙂\n");

    assertThat(load().vocabulary().words())
        .containsExactly("Straße", "straße", "日本", "🙂", "<eos>");
  }

  @Test
  void a_byte_order_mark_is_no_part_of_the_first_word() {
    write("\uFEFFa b a\n", "a\n", "b\n");

    assertThat(load().vocabulary().words()).containsExactly("a", "b", "<eos>");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s.txt", "ptb.%s.txt", "wiki.%s.tokens"})
  void the_usual_file_names_of_splits_are_known(String pattern) {
    write(pattern.formatted("train"), "a b\n");
    write(pattern.formatted("valid"), "a\n");
    write(pattern.formatted("test"), "b\n");

    Corpus corpus = load();

    assertThat(corpus.name()).isEqualTo(folder.getFileName().toString());
    assertThat(text(corpus, Split.VALID)).isEqualTo("a <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("b <eos>");
  }

  @Test
  void words_that_train_lacks_become_unk() {
    write("a <unk>\n", "a new word\n", "b\n");

    Corpus corpus = load();

    assertThat(text(corpus, Split.VALID)).isEqualTo("a <unk> <unk> <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("<unk> <eos>");
  }

  @Test
  void a_limited_vocabulary_keeps_the_most_frequent_words_with_unk_and_eos_among_them() {
    write("a b b c a\nd b e\n", "e a b\n", "z\n");

    Corpus corpus = load(4);

    // <unk> replaces c, d and e, so it is as frequent as b; b wins the tie because it occurs first
    assertThat(corpus.vocabulary().words()).containsExactly("b", "<unk>", "a", "<eos>");
    assertThat(text(corpus, Split.TRAIN)).isEqualTo("a b b <unk> a <eos> <unk> b <unk> <eos>");
    assertThat(text(corpus, Split.VALID)).isEqualTo("<unk> a b <eos>");
    assertThat(text(corpus, Split.TEST)).isEqualTo("<unk> <eos>");
  }

  @Test
  void an_unk_in_the_text_and_the_words_cut_are_one() {
    write("<unk> a a b\n", "b\n", "a\n");

    Corpus corpus = load(3);

    assertThat(corpus.vocabulary().words()).containsExactly("<unk>", "a", "<eos>");
    assertThat(text(corpus, Split.TRAIN)).isEqualTo("<unk> a a <unk> <eos>");
  }

  @Test
  void a_limit_that_cuts_nothing_adds_no_unk() {
    write("a b\n", "a\n", "b\n");

    assertThat(load(3).vocabulary().words()).containsExactly("a", "b", "<eos>");
  }

  @Test
  void a_written_corpus_is_read_as_the_same() throws IOException {
    write("c b b\n\na d <unk> e a\n", "z a\n", "\nb");
    Corpus corpus = load(4);
    Path copy = folder.resolve("new").resolve("copy");

    CorpusFolder.write(copy, corpus);

    Corpus read = CorpusFolder.load(copy, Reading.words(0));
    assertThat(read.hash()).isEqualTo(corpus.hash());
    assertThat(copy.resolve("valid.txt")).hasContent("<unk> a\n");
    assertThatThrownBy(() -> CorpusFolder.write(copy, corpus))
        .isInstanceOf(FileAlreadyExistsException.class);
  }

  @Test
  void a_missing_folder_is_named() {
    Path nowhere = folder.resolve("nowhere");

    assertThatThrownBy(() -> CorpusFolder.load(nowhere, Reading.words(0)))
        .isInstanceOf(CorpusException.class)
        .hasMessage(
            nowhere
                + " does not exist. A corpus is a text file, or a folder with train.txt, valid.txt and test.txt.");
  }

  @Test
  void all_missing_splits_are_named_with_the_files_that_were_found() {
    write("train.txt", "a\n");
    write("valid.parquet", "a\n");

    assertThatThrownBy(this::load)
        .hasMessageStartingWith(
            "folder "
                + folder
                + " has no valid split (such as valid.txt) and no test split (such as test.txt). It has train.txt, valid.parquet.")
        .hasMessageEndingWith("If you give one file as --data, nas splits it.");
  }

  @Test
  void two_files_for_one_split_are_rejected() {
    write("a\n", "a\n", "a\n");
    write("ptb.valid.txt", "a\n");

    assertRejected(
        "folder "
            + folder
            + " has valid.txt and ptb.valid.txt for the valid split. Keep only one of them, or join them into valid.txt.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n \n\t\n", "\uFEFF"})
  void an_empty_split_is_rejected(String nothing) {
    write("a\n", "a\n", nothing);

    assertRejected(
        file("test.txt")
            + " is empty. It needs one sentence a line, the words separated by blanks.");
  }

  @Test
  void a_directory_in_a_file_s_place_cannot_be_read() throws IOException {
    write("train.txt", "a\n");
    write("test.txt", "a\n");
    Files.createDirectory(folder.resolve("valid.txt"));

    assertThatThrownBy(this::load)
        .isInstanceOf(CorpusException.class)
        .hasMessageStartingWith("cannot read " + file("valid.txt") + ". ");
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "E920, a Latin-1 letter before a blank",
    "C080, an overlong form of two bytes",
    "E282C3, a character cut short by another",
    "EDA080, a surrogate",
    "F4908080, above U+10FFFF",
    "80, a continuation without a start",
    "E282, a character that the end of the text cuts short"
  })
  void the_first_byte_that_is_not_utf8_is_named_with_its_place(String hex, String why)
      throws IOException {
    write("a\n", "a\n", "a\n");
    try (OutputStream valid = Files.newOutputStream(folder.resolve("valid.txt"))) {
      valid.write("a\nbc".getBytes(StandardCharsets.UTF_8));
      valid.write(HexFormat.of().parseHex(hex));
    }

    assertThatThrownBy(this::load)
        .hasMessageStartingWith(file("valid.txt") + " line 2 is not UTF-8.");
  }

  @Test
  void a_text_in_latin_1_can_be_used_after_the_conversion_that_the_message_names()
      throws IOException {
    String text = "caf\u00E9 caf\u00E9\n";
    write(text, text, text);
    Path file = file("train.txt");
    Files.write(file, text.getBytes(StandardCharsets.ISO_8859_1));

    String message = catchThrowable(this::load).getMessage();
    Matcher advice = Pattern.compile("iconv -f (\\S+) -t UTF-8 OLD > NEW").matcher(message);
    assertThat(advice.find()).as(message).isTrue();
    Files.writeString(file, new String(Files.readAllBytes(file), Charset.forName(advice.group(1))));

    assertThat(load().vocabulary().words()).containsExactly("caf\u00E9", "<eos>");
  }

  @ParameterizedTest
  @CsvSource({
    "1F8B0800, line 1 is not UTF-8, Unpack",
    "FFFE610062, line 1 is not UTF-16LE, iconv -c -f UTF-16LE",
    "504B030414000000, line 1 has a NUL, Unpack",
    "61000A006200, line 1 has a NUL, iconv -f UTF-16LE",
    "6120620A6100, line 2 has a NUL, plain text"
  })
  void a_file_that_is_no_text_is_named_with_a_remedy(String hex, String what, String remedy)
      throws IOException {
    write("a\n", "a\n", "a\n");
    Files.write(file("test.txt"), HexFormat.of().parseHex(hex));

    assertThatThrownBy(this::load).hasMessageContainingAll(file("test.txt") + " " + what, remedy);
  }

  @ParameterizedTest
  @CsvSource({"0, a b c <eos> <unk>", "5, a b c <eos> <unk>", "4, a b <unk> <eos>"})
  void a_new_word_adds_unk_within_the_limit_of_the_vocabulary(int limit, String words) {
    write("a b c a b a\n", "a\n", "b new\n");

    Corpus corpus = load(limit);

    assertThat(corpus.vocabulary().words()).containsExactly(words.split(" "));
    assertThat(text(corpus, Split.TEST)).isEqualTo("b <unk> <eos>");
  }

  private Corpus load() {
    return load(0);
  }

  private Corpus load(int maxVocabulary) {
    return CorpusFolder.load(folder, Reading.words(maxVocabulary));
  }

  private void assertRejected(String message) {
    assertThatThrownBy(this::load).isInstanceOf(CorpusException.class).hasMessage(message);
  }

  private void write(String train, String valid, String test) {
    write("train.txt", train);
    write("valid.txt", valid);
    write("test.txt", test);
  }

  private Path write(String name, String text) {
    try {
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path file(String name) {
    return folder.resolve(name);
  }

  private static String text(Corpus corpus, Split split) {
    return Arrays.stream(corpus.tokens(split))
        .mapToObj(corpus.vocabulary()::word)
        .collect(Collectors.joining(" "));
  }
}
