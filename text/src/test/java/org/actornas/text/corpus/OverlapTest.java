package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.actornas.protocol.log.Diagnostic;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverlapTest {
  /** Returns random words, with a line end after some number of them. */
  private static String words(int seed, int count, int perLine) {
    return new SplittableRandom(seed)
        .ints(count, 100, 400)
        .mapToObj(word -> "w" + word + " ")
        .collect(Collectors.joining())
        .replaceAll("(.{%d}) ".formatted(5 * perLine - 1), "$1\n");
  }

  @ParameterizedTest
  @CsvSource({
    "SUBWORDS,0,false",
    "SUBWORDS,0.1,false",
    "SUBWORDS,0.5,true",
    "WORDS,0.5,true",
    "CHARACTERS,1,true"
  })
  void the_repeated_share_is_found_whatever_the_line_ends(
      Reading.Tokens tokens, double share, boolean warns, @TempDir Path folder) throws IOException {
    int repeated = (int) (share * 20_000);
    Files.writeString(folder.resolve("train.txt"), words(1, 40_000, 12));
    Files.writeString(folder.resolve("valid.txt"), words(2, 100, 12));
    Files.writeString(
        folder.resolve("test.txt"), words(1, repeated, 7) + words(3, 20_000 - repeated, 7));
    Reading reading = new Reading(400, tokens, "");
    Corpus corpus =
        reading.isRaw()
            ? RawText.read(folder, reading).tokenize(reading)
            : CorpusFolder.load(folder, reading);

    assertThat(corpus.repetition().share()).isCloseTo(share, within(0.005));
    assertThat(
            corpus.diagnostics().stream()
                .filter(Diagnostic::isWarning)
                .anyMatch(one -> one.text().contains("repeats the training split")))
        .isEqualTo(warns);
  }
}
