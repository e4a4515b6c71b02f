package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.text.subword.Subwords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LexiconTest {
  private static final String TEXT =
      "the king met the queen\r\nthe queen met the king\r\n".repeat(20);
  private static final Reading RAW = new Reading(0, Reading.Tokens.SUBWORDS, "text");
  private static final Lexicon WORDS =
      new Lexicon(new Vocabulary(List.of("the", "<eos>", "<unk>", "king")), Reading.words(0));

  @TempDir private Path folder;

  private static List<String> tokens(Lexicon lexicon, String text) {
    return new TextLines(lexicon, "text.txt", false, "--field", doubt -> {})
        .tokens(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
  }

  private static Lexicon subwords() {
    byte[] text = TEXT.getBytes(StandardCharsets.UTF_8);
    return Lexicon.of(Subwords.learn(text, 270), RAW, Conventions.of(text));
  }

  @Test
  void subwords_are_read_back_with_the_line_ends_of_their_text() throws IOException {
    subwords().write(folder);

    Lexicon read = Lexicon.read(folder, Reading.words(0));
    List<String> tokens = tokens(read, TEXT);

    assertThat(read.conventions().lineEnds()).containsExactly("\r\n");
    assertThat(tokens).isEqualTo(subwords().promptTokens(TEXT)).hasSizeLessThan(TEXT.length() / 2);
    assertThat(read.text(read.promptTokens("the queen"))).isEqualTo("the queen");
    assertThat(read.endsLine(read.idsAfterLineEnd(tokens)[0])).isTrue();
  }

  @Test
  void a_model_without_rules_reads_words_and_marks_the_unknown_ones() throws IOException {
    WORDS.write(folder);
    Files.delete(folder.resolve(Lexicon.READING_FILE));

    Lexicon read = Lexicon.read(folder, Reading.words(0));
    List<String> tokens = tokens(read, "the king\nthe fool\n");

    assertThat(read.idsAfterLineEnd(tokens)).containsExactly(1, 0, 3, 1, 0, 2, 1);
    assertThat(tokens).filteredOn(read::isUnknown).containsExactly("fool");
    assertThat(read.text(read.promptTokens(" the  king "))).isEqualTo("the king");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "reading.json | { | it is not valid JSON",
        "reading.json | {\"tokens\": \"bytes\"} | 'tokens' must be",
        "reading.json | {\"tokens\": \"subwords\", \"line_ends\": []} | 'line_ends' must list",
        "vocabulary.txt | the | its tokens are not those"
      },
      quoteCharacter = '`')
  void a_damaged_file_is_named_with_its_fault(String file, String content, String fault)
      throws IOException {
    subwords().write(folder);
    Files.writeString(folder.resolve(file), content);

    assertThatThrownBy(() -> Lexicon.read(folder, RAW))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining(fault)
        .hasMessageContaining(file);
  }
}
