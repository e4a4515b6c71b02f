package org.actornas.recurrent.cell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.actornas.recurrent.form.NodeForm;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.model.CellModel;
import org.actornas.recurrent.scratch.model.CellShape;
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
    CellShape shape = shape(Normalization.LAYER);
    try (CellModel model =
        new CellModel(
            shape, 1, Regularization.none(25, 1), SessionSettings.singleThreaded(), Drawn.RANDOM)) {
      model.write(CellModel.Weights.CURRENT, shape.initialWeights(Drawn.RANDOM, 9));
      float[] state =
          model
              .evaluate(
                  CellModel.Weights.CURRENT, Drawn.minibatch(1, 30, 1), new float[Drawn.HIDDEN])
              .carry();

      assertThat(IntStream.range(0, state.length).mapToDouble(i -> state[i]).sum())
          .isCloseTo(0, within(1e-5));
      assertThat(IntStream.range(0, state.length).mapToDouble(i -> state[i] * state[i]).sum())
          .isCloseTo(Drawn.HIDDEN / 16.0, within(0.01));
    }
  }
}
