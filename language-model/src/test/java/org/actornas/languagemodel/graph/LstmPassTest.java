package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.function.Predicate;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.junit.jupiter.api.Test;

public class LstmPassTest {

  private static final int H = Drawn.HIDDEN;
  private static final CellShape SHAPE =
      LstmSize.SAME_WIDTH.beside(
          new CellShape(Drawn.cell(3, 1), Drawn.shape(NodeForm.HIGHWAY, 3, true)));
  private static final Minibatch TEXT = Drawn.minibatch(1);
  private static final float[] STATE = Drawn.weights(9, Drawn.BATCH * 2 * H);

  private final WeightSet weights = SHAPE.initialWeights(Drawn.RANDOM, 0.9f);

  private static CellModel model(CellShape shape, WeightSet weights) {
    Regularization dropout =
        new Regularization(new Dropouts(0.1f, 0.2f, 0.3f, 0.2f, 0.2f), Penalties.NONE, 25, 1e9f);
    CellModel model =
        new CellModel(
            shape, Drawn.BATCH, dropout, new SessionSettings(Device.CPU, 1, 2), Drawn.RANDOM);
    model.write(CellModel.Weights.CURRENT, weights);
    return model;
  }

  @Test
  void the_state_is_that_of_the_equations_of_an_lstm() {
    float[] expected = STATE.clone();
    for (int token = 0; token < TEXT.inputs().length; token++) {
      int h = token % Drawn.BATCH * 2 * H;
      double[] z = new double[4 * H];
      for (int i = 0; i < H * z.length; i++) {
        z[i % z.length] +=
            weights.get("embedding").values()[TEXT.inputs()[token] * H + i / z.length]
                    * weights.get("w_input").values()[i]
                + expected[h + i / z.length] * weights.get("w_recurrent").values()[i];
      }
      for (int i = 0; i < H; i++) {
        expected[h + H + i] =
            (float)
                (sigmoid(z[H + i]) * expected[h + H + i] + sigmoid(z[i]) * Math.tanh(z[2 * H + i]));
        expected[h + i] = (float) (sigmoid(z[3 * H + i]) * Math.tanh(expected[h + H + i]));
      }
    }

    try (CellModel model = model(SHAPE, weights)) {
      assertThat(model.evaluate(CellModel.Weights.CURRENT, TEXT, STATE).carry())
          .containsExactly(expected, within(1e-5f));
    }
    assertThat(SHAPE.parameters()).isEqualTo(11 * 5 + 11 + 4 * (5 * 5 + 5 * 5 + 5));
  }

  private static double sigmoid(double x) {
    return 1 / (1 + Math.exp(-x));
  }

  @Test
  void the_gradients_with_dropout_are_the_finite_differences() {
    requireFiniteDifferences(SHAPE, 0.02f, 1e-4);
  }

  public static void requireFiniteDifferences(CellShape shape, float step, double tolerance) {
    requireFiniteDifferences(
        shape, shape.initialWeights(Drawn.RANDOM, 0.9f), TEXT, any -> true, step, tolerance);
  }

  public static void requireFiniteDifferences(
      CellShape shape,
      WeightSet weights,
      Minibatch text,
      Predicate<String> compared,
      float step,
      double tolerance) {
    try (CellModel model = model(shape, weights)) {
      Stepped.train(model, text, state(model), 1, 0);
      WeightSet after = model.read(CellModel.Weights.CURRENT);
      weights
          .arrays()
          .forEach(
              (name, array) -> {
                float[] values = array.values();
                for (int i = 0; compared.test(name) && i < values.length; i++) {
                  double slope =
                      (loss(model, text, weights, values, i, step)
                              - loss(model, text, weights, values, i, -step))
                          / (2 * step);
                  assertThat((double) values[i] - after.get(name).values()[i])
                      .as(name + i)
                      .isCloseTo(slope, within(tolerance));
                }
              });
    }
  }

  private static float[] state(CellModel model) {
    return Arrays.copyOf(STATE, Drawn.BATCH * model.shape().sizes().state());
  }

  private static double loss(
      CellModel model, Minibatch text, WeightSet weights, float[] values, int index, float change) {
    float before = values[index];
    values[index] += change;
    model.write(CellModel.Weights.CURRENT, weights);
    values[index] = before;
    return Stepped.train(model, text, state(model), 0, 0).loss();
  }
}
