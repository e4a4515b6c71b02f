package org.actornas.languagemodel.training;

import static org.assertj.core.api.Assertions.assertThat;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Split;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunawayTest {
  /** One unit computes h = w h + 0.001, and a large h makes the model sure of word 0. */
  @ParameterizedTest
  @CsvSource({"0.99, false", "1.02, true"})
  void a_state_that_grows_too_slowly_for_a_short_text_is_found(float growth, boolean runsAway) {
    CellShape shape =
        new CellShape(
            RecurrentCell.of(2), new WeightsShape(SmallTraining.WORDS, 1, 1, 1, NodeForm.PLAIN));
    WeightSet weights = shape.initialWeights(new CounterRandom(1), 0);
    weights.get("w_recurrent").values()[0] = growth;
    weights.get("b_input").values()[0] = 0.001f;
    weights.get("embedding").values()[0] = 1;
    try (CellModel model =
        new CellModel(
            shape,
            2,
            Regularization.none(25, 1),
            SessionSettings.singleThreaded(),
            new CounterRandom(1))) {
      model.write(CellModel.Weights.AVERAGED, weights);
      assertThat(Runaway.occurs(model, SmallTraining.CORPUS.streams(Split.TRAIN, 2), () -> {}))
          .isEqualTo(runsAway);
    }
  }
}
