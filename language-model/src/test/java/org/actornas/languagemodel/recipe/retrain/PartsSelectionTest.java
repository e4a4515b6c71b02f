package org.actornas.languagemodel.recipe.retrain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.junit.jupiter.api.Test;

class PartsSelectionTest {
  private static final Cells CELLS =
      new Cells(4, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.withParts());

  /** Each sample is a model, a colon and its perplexity. */
  private static List<String> finalists(PartsCost cost, String... samples) {
    List<Trial> ranked = new ArrayList<>();
    for (String sample : samples) {
      String[] fields = sample.split(":", -1);
      Architecture architecture =
          CELLS.architecture(ArchitectureText.parse(fields[0]).architecture());
      ranked.add(
          Trial.of(
              ranked.size(),
              architecture,
              Objective.PERPLEXITY.report(Double.parseDouble(fields[1]), 0)));
    }
    return new PartsSelection(CELLS, cost, true)
        .finalists(ranked).stream().map(one -> CELLS.cell(one.architecture()).toString()).toList();
  }

  @Test
  void each_decision_that_is_in_doubt_gets_its_best_rival() {
    assertThat(
            finalists(
                PartsCost.FREE,
                "0 + gate + copying 400: 100",
                "1 + gate + copying 400: 101",
                "2 + gate + copying 400: 102",
                "0 + copying 400: 103",
                "0 0 1 + gate + copying 400: 104",
                "0 + gate: 140"))
        .containsExactly(
            "0 + gate + copying 400",
            "lstm + gate + copying 400",
            "lstm + copying 400",
            "0 + copying 400",
            "0 0 1 + gate + copying 400",
            "1 + gate + copying 400");
  }

  @Test
  void a_clear_winner_meets_only_the_other_kind_of_cell() {
    assertThat(
            finalists(PartsCost.FREE, "lstm + copying 400: 100", "lstm: 130", "1: 140", "2: 150"))
        .containsExactly("lstm + copying 400", "1");
  }

  @Test
  void the_yardstick_is_not_trained_twice() {
    assertThat(finalists(PartsCost.FREE, "0: 100")).containsExactly("0", "lstm + gate");
    assertThat(finalists(PartsCost.FREE, "lstm: 100", "1: 140")).containsExactly("1");
    assertThat(finalists(PartsCost.FREE, "lstm: 100")).containsExactly("lstm");
  }

  @Test
  void a_part_must_earn_its_time_if_time_counts() {
    String[] samples = {"0 + copying 6400: 100", "0: 101"};

    assertThat(finalists(PartsCost.FREE, samples)).startsWith("0 + copying 6400");
    assertThat(finalists(new PartsCost(240_000, 0.1), samples)).startsWith("0");
  }
}
