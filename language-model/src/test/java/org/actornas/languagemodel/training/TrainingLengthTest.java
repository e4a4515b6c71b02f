package org.actornas.languagemodel.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrainingLengthTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          326 | 0.06 | The model is hardly trained: it has had 326 minibatches, or 0.06 passes over the text.
          50  | 1    | The model is hardly trained: it has had 50 minibatches, or 1 pass over the text.
          120 | 20   | The text is short: 20 passes over it are only 120 minibatches.
          200 | 16   | ''
          """)
  void few_minibatches_are_blamed_on_the_training_or_on_the_text(
      int minibatches, double passes, String text) {
    assertThat(new TrainingLength(minibatches, passes).doubt().orElse("")).isEqualTo(text);
  }
}
