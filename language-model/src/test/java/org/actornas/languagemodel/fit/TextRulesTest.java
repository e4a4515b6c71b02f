package org.actornas.languagemodel.fit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.text.corpus.CorpusFolder;
import org.actornas.text.corpus.Reading;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextRulesTest {
  @ParameterizedTest
  @CsvSource({
    "50000, 3, 400000, 0.54",
    "50000, 600, 500000, 0.6",
    "930000, 60, 1200000, 0.25",
    "100000000, 60, 1200000, 0"
  })
  void a_short_text_gets_more_dropout_and_more_time_a_larger_model(
      int tokens, int minutes, int parameters, double dropout) {
    TextRules rules = new TextRules(tokens, CostModel.CPU.work(60 * minutes * 0.55));

    assertThat(rules.parameters()).isEqualTo(parameters);
    assertThat(rules.dropout(parameters)).isEqualTo(dropout);
  }

  @ParameterizedTest
  @CsvSource({"once, 60000, 152", "once, 7200, 120", "<unk>, 7200, 0"})
  void the_vocabulary_has_the_repeated_words_that_fit_unless_it_is_prepared(
      String rare, int parameters, int words, @TempDir Path folder) throws IOException {
    String line =
        IntStream.range(0, 150).mapToObj(i -> "w" + i).collect(Collectors.joining(" ", "", "\n"));
    for (String split : List.of("train", "valid", "test")) {
      Files.writeString(folder.resolve(split + ".txt"), line + line + "only " + rare);
    }

    assertThat(TextRules.vocabulary(CorpusFolder.load(folder, Reading.words(0)), parameters))
        .isEqualTo(words);
  }
}
