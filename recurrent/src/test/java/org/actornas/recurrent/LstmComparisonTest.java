package org.actornas.recurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Note;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LstmComparisonTest {

  private static Map<String, Double> model(double perplexity) {
    return Map.of("perplexity", perplexity, "test_perplexity", perplexity, "learning_rate", 20.0);
  }

  @ParameterizedTest
  @CsvSource({
    "96, 200, good, is better than, 4.0 % lower",
    "96, 90, info, is better than, 4.0 % lower",
    "98, 200, info, is not clearly better than, 2.0 % lower",
    "101, 200, info, is not better than, 1.0 % higher"
  })
  void only_a_cell_that_beats_the_noise_and_word_frequencies_is_good(
      double cell, double frequencies, String kind, String verdict, String difference) {
    Note note =
        new LstmComparison(new FinalsResult(8, 500, model(cell), model(100))).note(frequencies);

    assertThat(note.kind()).isEqualTo(kind);
    assertThat(note.text()).contains(verdict, difference);
  }

  @Test
  void a_cell_does_not_win_against_an_lstm_that_diverged() {
    Note note = new LstmComparison(new FinalsResult(8, 500, model(50), Map.of())).note(200);

    assertThat(note.kind()).isEqualTo("info");
    assertThat(note.text()).endsWith("so there is no comparison.");
  }
}
