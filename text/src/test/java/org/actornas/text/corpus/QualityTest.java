package org.actornas.text.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QualityTest {
  @ParameterizedTest
  @CsvSource({
    "100, USEFUL",
    "150, WORSE_THAN_FREQUENCIES",
    "1990, WORSE_THAN_FREQUENCIES",
    "1999.9999, GUESSING", // all words are equally likely, up to rounding
    "1.49e39, GUESSING",
    "Infinity, GUESSING",
    "NaN, GUESSING"
  })
  void a_perplexity_is_compared_with_word_frequencies_and_with_guessing(
      double perplexity, Quality quality) {
    assertThat(Quality.of(perplexity, 150, 2000)).isEqualTo(quality);
    assertThat(quality.doubt("it", "x", "word").isPresent()).isEqualTo(quality != Quality.USEFUL);
  }
}
