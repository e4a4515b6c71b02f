package org.actornas.languagemodel.training.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Stepped;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.CellModel.Weights;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdamWMethodTest {
  private static final AdamWMethod ADAMW = new AdamWMethod(0.3f, 3, 0);
  private static final CellShape SHAPE =
      new CellShape(
          RecurrentCell.of(0, 0, 2),
          new WeightsShape(SmallTraining.WORDS, 3, 5, 2, NodeForm.HIGHWAY).projecting(3, 5));
  private static final Minibatch TEXT = SmallTraining.CORPUS.streams(Split.TRAIN, 4).at(0, 6);

  private static CellModel model(TrainingMethod method) {
    CellModel model =
        new CellModel(
            SHAPE,
            4,
            Regularization.none(25, 0.1f),
            method,
            new SessionSettings(Device.CPU, 1, 2),
            new CounterRandom(1));
    model.write(Weights.CURRENT, drawn(1, 0.9f));
    return model;
  }

  private static WeightSet drawn(int seed, float range) {
    return SHAPE.initialWeights(new CounterRandom(seed), range);
  }

  @Test
  void a_step_follows_the_formula_with_the_clipped_gradient() {
    WeightSet first = drawn(2, 0.01f);
    WeightSet second = drawn(3, 0);
    second.arrays().values().forEach(array -> Arrays.fill(array.values(), 1e-5f));
    try (CellModel sgd = model(new SgdMethod(0.9f));
        CellModel adam = model(ADAMW)) {
      WeightSet before = sgd.read(Weights.CURRENT);
      adam.writeMoments(List.of(first, second));
      assertThat(Stepped.train(sgd, TEXT, new float[20], 1, 2).gradientNorm()).isGreaterThan(0.1f);
      Stepped.train(adam, TEXT, new float[20], 0.05f, 2);
      for (String name : SHAPE.weights().keySet()) {
        float[] expected = before.get(name).values();
        float[] descended = sgd.read(Weights.CURRENT).get(name).values();
        for (int i = 0; i < expected.length; i++) {
          double g = expected[i] - descended[i];
          double m = (0.8 * first.get(name).values()[i] + 0.2 * g) / (1 - Math.pow(0.8, 3));
          double v = (0.99 * 1e-5 + 0.01 * g * g) / (1 - Math.pow(0.99, 3));
          expected[i] =
              (float)
                  (expected[i] * (1 - 0.05 * ADAMW.decay(SHAPE.spec(name)))
                      - 0.05 * AdamWMethod.scale(SHAPE.spec(name)) * m / Math.sqrt(v));
        }
        assertThat(adam.read(Weights.CURRENT).get(name).values())
            .as(name)
            .containsExactly(expected, within(1e-5f));
      }
    }
  }

  @Test
  void a_step_that_is_not_finite_changes_neither_weights_nor_moments() {
    List<WeightSet> moments = List.of(drawn(2, 0.01f), drawn(3, 0));
    float[] state = new float[20];
    state[0] = Float.NaN;
    try (CellModel adam = model(ADAMW)) {
      adam.writeMoments(moments);
      assertThat(Stepped.train(adam, TEXT, state, 0.05f, 0).applied()).isFalse();
      assertThat(adam.moments()).usingRecursiveComparison().isEqualTo(moments);
      assertThat(adam.read(Weights.CURRENT)).usingRecursiveComparison().isEqualTo(drawn(1, 0.9f));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "embedding, 0.1, 3, 0.15",
    "w_input, 0.1, 0.8, 0.3",
    "b_input, 0, 1, 0",
    "projection, 0.106, 0.6, 0.3",
    "w_gate, 0.05, 0.4, 0.3",
    "w_copy, 0, 0.4, 0.3",
    "b_copy, 0, 1, 0"
  })
  void the_role_of_weights_gives_their_initial_range_their_steps_and_their_decay(
      String name, float range, float scale, float decay) {
    RecurrentCell model = ArchitectureText.parse("0 + gate + copying 400").architecture();
    CellShape shape =
        new CellShape(
            model,
            new WeightsShape(12, 1, 1, 1, NodeForm.PLAIN).with(model.parts()).projecting(400, 800));

    float[] values =
        ADAMW.initialWeights(shape, new CounterRandom(1), () -> new float[12]).get(name).values();

    assertThat(
            IntStream.range(0, values.length)
                .mapToDouble(i -> Math.abs(values[i]))
                .max()
                .orElseThrow())
        .isCloseTo(range, within(1e-3));
    assertThat(AdamWMethod.scale(shape.spec(name))).isCloseTo(scale, within(1e-6f));
    assertThat(ADAMW.decay(shape.spec(name))).isEqualTo(decay);
  }

  @Test
  void the_rate_rises_in_a_straight_line() {
    assertThat(LongStream.range(0, 5).mapToDouble(ADAMW::warming))
        .containsExactly(0.25, 0.5, 0.75, 1.0, 1.0);
  }
}
