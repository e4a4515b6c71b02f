package org.actornas.languagemodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.actornas.analysis.evidence.FinalsTable;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.recipe.FinalsModels;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.FinalsResult.Model;
import org.junit.jupiter.api.Test;

class FinalsModelsTest {
  private static Model model(String cell, long minibatches, double rate, double perplexity) {
    return new Model(
        cell,
        cell.isEmpty(),
        minibatches,
        Map.of(
            "embedding_size",
            48.0,
            "hidden_size",
            158.0,
            "learning_rate",
            rate,
            "parameters",
            236_000.0,
            "scoring_microseconds",
            cell.isEmpty() ? 3.0 : 4.0,
            "seconds_per_token",
            9e-6,
            "early_perplexity",
            2 * perplexity,
            "test_perplexity",
            perplexity));
  }

  private static FinalsResult finals(double lstmPerplexity) {
    Model cell = model("1 0 2", 4000, 0.005f, 24);
    Model lstm = model("", 4000, 0.0075f, lstmPerplexity);
    Model failed = new Model("1 0 2 1 0", false, 0, Map.of());
    return new FinalsResult(
        3,
        4000,
        cell.numbers(),
        lstm.numbers(),
        List.of(failed, cell, model("1", 500, 0.005f, 30), lstm),
        List.of(),
        Map.of());
  }

  /** Shows some finals as those of cells without parts. */
  static FinalsModels models(FinalsResult finals) {
    return SmallRecipes.retraining(
            new Cells(4, NodeForm.HIGHWAY, CellOutput.LEAVES),
            SmallTraining.bounded(),
            List.of(Choice.values()))
        .models(finals);
  }

  private final FinalsTable table = models(finals(25)).table().orElseThrow();

  @Test
  void the_chosen_models_are_those_that_ran_to_the_end() {
    assertThat(table.chosen())
        .isEqualTo(
            "The best cell has 2 nodes, embedding 48, state 158, learning rate 0.005 and 236,000 parameters."
                + " The best LSTM has embedding 48, state 158, learning rate 0.0075 and 236,000 parameters.");
  }

  @Test
  void each_model_has_a_row_and_a_fixed_dropout_has_no_column() {
    assertThat(String.join("|", table.head()))
        .isEqualTo("model|embed|state|rate|params|us/token|early ppl|batches|cell");
    assertThat(table.rows())
        .map(row -> String.join("|", row))
        .containsExactly(
            "2 nodes*|48|158|0.005|236,000|4.0|48.00|4,000|1 0 2",
            "1 node|48|158|0.005|236,000|4.0|60.00|500|1",
            "3 nodes|-|-|-|-|-|-|failed|1 0 2 1 0",
            "LSTM*|48|158|0.0075|236,000|3.0|50.00|4,000|");
  }

  @Test
  void the_charts_have_the_early_perplexity_of_each_model_that_did_not_fail() {
    assertThat(table.charts())
        .map(FinalsTable.Chart::x)
        .containsExactly("parameters", "microseconds per token");
    assertThat(table.charts().get(1).groups())
        .flatMap(FinalsTable.Group::dots)
        .map(dot -> dot.x() + " " + dot.y())
        .containsExactly("4.0 60.0", "4.0 48.0", "3.0 50.0");
  }

  @Test
  void the_comparison_has_the_times_of_the_table_and_takes_the_rates_as_choices() {
    assertThat(new LstmComparison(models(finals(25))).sentence())
        .endsWith("4.0 microseconds per token against 3.0.")
        .doesNotContain("needed");
  }

  @Test
  void an_lstm_with_the_lower_perplexity_wins() {
    assertThat(new LstmComparison(models(finals(23))).sentence())
        .contains("The LSTM wins.", "best/yardstick");
  }

  @Test
  void finals_with_fixed_settings_have_no_table_and_name_no_folder() {
    FinalsResult fixed =
        new FinalsResult(
            3, 4000, finals(23).winner(), finals(23).yardstick(), List.of(), List.of(), Map.of());

    assertThat(models(fixed).table()).isEmpty();
    assertThat(new LstmComparison(models(fixed)).sentence())
        .contains("needed a lower", "9.0 microseconds")
        .doesNotContain("best/yardstick");
  }
}
