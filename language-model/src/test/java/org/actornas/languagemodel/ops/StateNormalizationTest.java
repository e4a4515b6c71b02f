package org.actornas.languagemodel.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.LstmPassTest;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StateNormalizationTest {

  private static CellShape shape(Normalization normalization) {
    return new CellShape(
        RecurrentCell.of(2, 0, 2), Drawn.shape(NodeForm.HIGHWAY, 2, true).with(normalization));
  }

  @ParameterizedTest
  @EnumSource(names = {"LAYER", "BATCH"})
  void the_gradients_are_the_finite_differences(Normalization normalization) {
    LstmPassTest.requireFiniteDifferences(shape(normalization), 0.003f, 5e-4);
  }

  @Test
  void a_cell_that_would_explode_has_a_state_of_fixed_scale() {
    float[] state = state(Normalization.LAYER, 1, 1);

    assertThat(IntStream.range(0, state.length).mapToDouble(i -> state[i]).sum())
        .isCloseTo(0, within(1e-5));
    assertThat(IntStream.range(0, state.length).mapToDouble(i -> state[i] * state[i]).sum())
        .isCloseTo(Drawn.HIDDEN / 16.0, within(0.01));
  }

  @Test
  void batch_normalization_gives_the_same_state_with_any_number_of_threads() {
    assertThat(state(Normalization.BATCH, 4, 3)).isEqualTo(state(Normalization.BATCH, 4, 1));
  }

  private static float[] state(Normalization normalization, int streams, int threads) {
    CellShape shape = shape(normalization);
    SessionSettings session = new SessionSettings(Device.CPU, 1, threads);
    try (CellModel model =
        new CellModel(shape, streams, Regularization.none(25, 1), session, Drawn.RANDOM)) {
      model.write(CellModel.Weights.CURRENT, shape.initialWeights(Drawn.RANDOM, 9));
      float[] zero = new float[streams * Drawn.HIDDEN];
      return model
          .evaluate(CellModel.Weights.CURRENT, Drawn.minibatch(1, 30, streams), zero)
          .carry();
    }
  }
}
