package org.actornas.languagemodel.recipe.onestage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.actornas.languagemodel.SmallRecipes;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Trial;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneStageRecipeTest {
  private static final Cells CELLS =
      new Cells(4, NodeForm.HIGHWAY, CellOutput.LEAVES, Layout.ofAdditions(true));
  private static final String DEFAULT = "lstm + gate + copying 6400 + lookup 256";

  private static Trial candidate(String model, double perplexity) {
    return Trial.of(
        0,
        CELLS.architecture(ArchitectureText.parse(model).architecture()),
        Objective.PERPLEXITY.report(perplexity, 0));
  }

  @ParameterizedTest
  @CsvSource({
    DEFAULT + " + layer 0 0 1, 99, false",
    DEFAULT + " + layer 0 0 1, 97, true",
    "lstm + copying 6400 + lookup 256, 100, false",
    "lstm + gate + lookup 256, 99.5, true"
  })
  void a_rival_of_the_default_must_earn_its_time_and_a_margin(
      String model, double perplexity, boolean wins) {
    OneStageRecipe recipe =
        SmallRecipes.oneStage(
            4,
            SmallTraining.bounded().with(new Sizing.Given(48, 128)),
            LstmSize.NONE,
            CostModel.CPU);
    List<Trial> both = List.of(candidate(model, perplexity), candidate(DEFAULT, 100));

    assertThat(recipe.finalStage(1400, 1, 1).choice().apply(both))
        .isEqualTo(wins ? both : both.subList(1, 2));
  }

  @Test
  void a_model_with_all_additions_is_read_back_from_each_of_its_forms() {
    String text = DEFAULT + " + layer 0 0 1 1 3";
    RecurrentCell model = ArchitectureText.parse(text).architecture();

    assertThat(model).hasToString(text);
    assertThat(List.of(CELLS.json(CELLS.architecture(model)), CELLS.architecture(model).text()))
        .allMatch(form -> ArchitectureText.parse(form).architecture().equals(model));
    assertThat(model.description())
        .isEqualTo(
            "an LSTM with a gated state that copies from its last 6,400 tokens, looks up 256 matches in its training text, and has a 3-node cell as a residual layer");
    assertThatThrownBy(() -> ArchitectureText.parse("0 0 1 + layer 0"))
        .hasMessageContaining("a layer follows an LSTM");
  }
}
