package org.actornas.languagemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.FinalsResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LstmComparisonTest {

  private static Map<String, Double> model(double perplexity) {
    return Map.of(
        "perplexity",
        perplexity,
        "test_perplexity",
        perplexity,
        "learning_rate",
        20.0,
        "parameters",
        1000.0);
  }

  private static LstmComparison comparison(FinalsResult finals) {
    return new LstmComparison(FinalsModelsTest.models(finals));
  }

  @ParameterizedTest
  @CsvSource({
    "96, 200, SUCCESS, is better than, 4.0 % lower",
    "96, 90, NOTE, is better than, 4.0 % lower",
    "98, 200, NOTE, is not clearly better than, 2.0 % lower",
    "101, 200, NOTE, is not better than, 1.0 % higher"
  })
  void only_a_cell_that_beats_the_noise_and_word_frequencies_is_good(
      double cell,
      double frequencies,
      Diagnostic.Severity kind,
      String verdict,
      String difference) {
    Diagnostic note =
        comparison(
                new FinalsResult(8, 500, model(cell), model(100), List.of(), List.of(), Map.of()))
            .note(frequencies);

    assertThat(note.severity()).isEqualTo(kind);
    assertThat(note.text()).contains(verdict, difference);
  }

  @Test
  void the_size_of_a_model_with_a_lookup_includes_its_index() {
    Map<String, Double> chosen = new HashMap<>(model(50));
    chosen.put("lookup_tokens", 1e6);
    LstmComparison comparison =
        comparison(new FinalsResult(1, 500, chosen, model(100), List.of(), List.of(), Map.of()));

    assertThat(comparison.sentence()).contains("8.0 MB against 4 kB");
    assertThat(comparison.table().caption()).contains("8.0 MB against 4 kB");
  }

  @Test
  void a_cell_does_not_win_against_an_lstm_that_diverged() {
    Diagnostic note =
        comparison(new FinalsResult(8, 500, model(50), Map.of(), List.of(), List.of(), Map.of()))
            .note(200);

    assertThat(note.severity()).isEqualTo(Diagnostic.Severity.NOTE);
    assertThat(note.text()).endsWith("so there is no comparison.");
  }

  @ParameterizedTest
  @CsvSource({
    "27.8, 163024, NOTE, is better than a smaller LSTM (31 % fewer parameters) after",
    "27.8, 236900, SUCCESS, is better than an LSTM of the same size after",
    "26.5, 236900, NOTE, is not clearly better than an LSTM of the same size after",
    "25.7, 236900, NOTE, is not better than an LSTM of the same size after",
    "27.8, 260000, SUCCESS, is better than a larger LSTM (10 % more parameters) after"
  })
  void the_verdict_says_how_large_the_lstm_is(
      double test, double parameters, Diagnostic.Severity tone, String verdict) {
    LstmComparison comparison =
        comparison(
            new FinalsResult(
                8,
                5400,
                Map.of("perplexity", 26.0, "test_perplexity", 26.2, "parameters", 236_624.0),
                Map.of("test_perplexity", test, "parameters", parameters),
                List.of(),
                List.of(),
                Map.of()));

    assertThat(comparison.sentence()).contains(verdict);
    assertThat(comparison.note(102))
        .isEqualTo(new Diagnostic(tone, "result", comparison.sentence()));
  }
}
