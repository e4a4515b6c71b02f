package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.languagemodel.cell.BackwardPass;
import org.actornas.languagemodel.cell.GroupMatrix;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.DropoutMasks;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares loss and gradients of the graph with a plain model in double precision. The test
 * computes the gradients from the change of the weights in one step. The learning rate is high, so
 * that rounding hardly matters.
 */
class GradientTest {
  private static final float LEARNING_RATE = 64;

  /** Whether the cell is an input of the graph or built into it. */
  enum Wired {
    BY_INPUT,
    FIXED;

    CellOfModel open(RecurrentCell cell, WeightsShape shape, Regularization regularization) {
      return open(cell, shape, regularization, 1);
    }

    CellOfModel open(
        RecurrentCell cell, WeightsShape shape, Regularization regularization, int threads) {
      SessionSettings session = new SessionSettings(Device.CPU, 1, threads);
      return this == BY_INPUT
          ? CellOfModel.fed(cell, shape, regularization, session)
          : CellOfModel.fixed(cell, shape, regularization, session);
    }
  }

  /** All dropouts and penalties, and a norm limit that clips only some hidden states. */
  private static final Regularization ALL =
      new Regularization(
          new Dropouts(0.2f, 0.3f, 0.25f, 0.4f, 0.3f),
          new Penalties(0.01f, 0.5f, 0.7f),
          0.6f,
          1e6f);

  /**
   * One node, a chain, a star, siblings with different activations, and a cell as large as the
   * paper's. Each appears with both kinds of output.
   */
  private static final List<RecurrentCell> CELLS =
      Stream.of(CellOutput.values())
          .flatMap(
              output ->
                  Stream.of(
                          RecurrentCell.parse("2"),
                          RecurrentCell.parse("0 0 1 1 2 2 3 3 0"),
                          RecurrentCell.parse("0 0 1 0 2 0 3 0 0"),
                          RecurrentCell.parse("1 0 0 0 3 1 2 1 1 0 0 2 1"),
                          Drawn.cell(12, 1))
                      .map(cell -> new RecurrentCell(cell.architecture(), output)))
          .toList();

  static List<Arguments> wirings_forms_and_cells() {
    List<Arguments> cases = new ArrayList<>();
    for (Wired wired : Wired.values()) {
      for (NodeForm form : NodeForm.values()) {
        for (RecurrentCell cell : CELLS) {
          cases.add(Arguments.of(wired, form, cell));
        }
      }
    }
    return cases;
  }

  /** Alternates tied and untied softmax weights, so each form and wiring is tested with both. */
  private static WeightsShape shape(NodeForm form, RecurrentCell cell) {
    boolean tied = (CELLS.indexOf(cell) % 2 == 0) == (form == NodeForm.HIGHWAY);
    return Drawn.shape(form, cell.nodes(), tied);
  }

  private static List<float[]> weights(WeightsShape shape, RecurrentCell cell) {
    Map<BlockName, BlockSize> sizes = shape.blocks();
    List<float[]> weights = new ArrayList<>();
    for (BlockName block : shape.touchedBy(List.of(cell))) {
      weights.add(Drawn.weights(weights.size(), Objects.requireNonNull(sizes.get(block)).size()));
    }
    return weights;
  }

  private static List<double[]> doubles(List<float[]> weights) {
    return weights.stream().map(ReferenceModel::doubles).toList();
  }

  @ParameterizedTest
  @MethodSource("wirings_forms_and_cells")
  void a_training_step_agrees_with_plain_double_precision(
      Wired wired, NodeForm form, RecurrentCell cell) {
    WeightsShape shape = shape(form, cell);

    try (CellOfModel model = wired.open(cell, shape, ALL)) {
      checkStep(model, cell, shape, Drawn.minibatch(1), 1);
      checkStep(model, cell, shape, Drawn.minibatch(2), 2);
      // edge case: a single time step, so the temporal penalty has no consecutive states to compare
      checkStep(model, cell, shape, Drawn.minibatch(3, 1, Drawn.BATCH), 3);
    }
  }

  /**
   * A minibatch has three streams, so two threads get unequal shards, and a fourth thread gets
   * none.
   */
  @ParameterizedTest
  @CsvSource({"BY_INPUT,2,true", "BY_INPUT,4,false", "FIXED,2,false", "FIXED,4,true"})
  void shards_add_up_to_the_gradient_of_the_whole_minibatch(
      Wired wired, int threads, boolean tied) {
    RecurrentCell cell = CELLS.get(3);
    WeightsShape shape = Drawn.shape(NodeForm.HIGHWAY, cell.nodes(), tied);
    try (CellOfModel model = wired.open(cell, shape, ALL, threads)) {
      checkStep(model, cell, shape, Drawn.minibatch(1), 1);
    }
  }

  /** The matrices are large, because TensorFlow keeps small operations on one thread. */
  @ParameterizedTest
  @CsvSource({"BY_INPUT,HIGHWAY,128", "FIXED,HIGHWAY,400", "FIXED,PLAIN,128"})
  void several_threads_repeat_a_step_bit_for_bit(Wired wired, NodeForm form, int hidden) {
    RecurrentCell cell = new RecurrentCell(Drawn.cell(12, 1).architecture(), CellOutput.ALL);
    WeightsShape shape = new WeightsShape(Drawn.VOCABULARY, hidden, hidden, cell.nodes(), form);
    List<float[]> before = weights(shape, cell);
    Set<List<FloatBuffer>> results = new HashSet<>();
    try (CellOfModel model = wired.open(cell, shape, ALL, 2)) {
      for (int run = 0; run < 10; run++) {
        model.weights().accept(before);
        float[] carry = new float[Drawn.BATCH * shape.hidden()];
        assertThat(model.training().train(Drawn.minibatch(1), carry, 1, 1).applied()).isTrue();
        results.add(model.read().get().stream().map(FloatBuffer::wrap).toList());
      }
    }
    assertThat(results).hasSize(1);
  }

  /**
   * Large matrices use the matmul primitive, and their gradients use one column per token. They
   * have too many weights to check one by one, so the test checks the slope in one random direction
   * for each block.
   */
  @Tag("integration")
  @ParameterizedTest
  @EnumSource(Wired.class)
  void the_gradients_of_a_large_model_agree_with_plain_double_precision(Wired wired) {
    int hidden = 768;
    assertThat(hidden).isGreaterThanOrEqualTo(GroupMatrix.LARGE);
    assertThat(BackwardPass.transposesCheaply(hidden, 2 * hidden)).isTrue();
    RecurrentCell siblings = RecurrentCell.parse("0 0 0 0 3");
    WeightsShape shape =
        new WeightsShape(Drawn.VOCABULARY, 3, hidden, siblings.nodes(), NodeForm.HIGHWAY);
    List<float[]> before = weights(shape, siblings);
    Minibatch minibatch = Drawn.minibatch(1);
    float[] carry = Drawn.weights(-1, Drawn.BATCH * hidden);
    for (float[] block : before) {
      for (int j = 0; j < block.length; j++) {
        block[j] /= 8; // larger weights would saturate the gates
      }
    }
    ReferenceModel reference = new ReferenceModel(shape, siblings, ALL);
    DropoutMasks masks = DropoutMasks.draw(Drawn.RANDOM, 1, ALL.dropouts(), shape, Drawn.BATCH);

    List<double[]> gradients;
    try (CellOfModel model = wired.open(siblings, shape, ALL, 2)) {
      model.weights().accept(before);
      assertThat(model.training().train(minibatch, carry, LEARNING_RATE, 1).applied()).isTrue();
      gradients = gradients(before, model.read().get());
    }

    for (int i = 0; i < before.size(); i++) {
      int block = i;
      float[] direction = Drawn.weights(100 + block, before.get(block).length);
      double[] distance = {0};
      DoubleSupplier objective =
          () -> {
            List<double[]> moved = doubles(before);
            Arrays.setAll(moved.get(block), j -> before.get(block)[j] + distance[0] * direction[j]);
            return reference.run(moved, minibatch, carry, masks).objective();
          };
      double[] gradient = gradients.get(block);
      assertThat(
              IntStream.range(0, gradient.length)
                  .mapToDouble(j -> gradient[j] * direction[j])
                  .sum())
          .as("slope in block %d", block)
          .isCloseTo(slope(distance, 0, objective), within(1e-5 * norm(List.of(gradient)) + 1e-7));
    }
  }

  private static void checkStep(
      CellOfModel model, RecurrentCell cell, WeightsShape shape, Minibatch minibatch, int counter) {
    List<float[]> before = weights(shape, cell);
    float[] carry = Drawn.state(counter);
    model.weights().accept(before);

    Stepped step = model.training().train(minibatch, carry, LEARNING_RATE, counter);
    List<double[]> gradients = gradients(before, model.read().get());
    ReferenceModel reference = new ReferenceModel(shape, cell, ALL);
    DropoutMasks masks =
        DropoutMasks.draw(Drawn.RANDOM, counter, ALL.dropouts(), shape, Drawn.BATCH);
    List<double[]> weights = doubles(before);
    ReferenceModel.Outcome expected = reference.run(weights, minibatch, carry, masks);

    assertThat(step.applied()).isTrue();
    assertThat((double) step.loss()).isCloseTo(expected.loss(), within(1e-5));
    assertThat((double) step.gradientNorm())
        .isCloseTo(norm(gradients), within(1e-5 * (1 + norm(gradients))));
    assertThat(ReferenceModel.doubles(step.carry()))
        .containsExactly(expected.carry(), within(1e-5));
    List<BlockName> blocks = shape.touchedBy(List.of(cell));
    for (int i = 0; i < blocks.size(); i++) {
      double largest = Arrays.stream(gradients.get(i)).map(Math::abs).max().orElseThrow();
      // checks every seventh weight, which samples both halves of a highway node's matrix
      for (int j = 0; j < weights.get(i).length; j += 7) {
        assertThat(gradients.get(i)[j])
            .as("gradient of value %d of %s", j, blocks.get(i))
            .isCloseTo(
                slope(
                    weights.get(i),
                    j,
                    () -> reference.run(weights, minibatch, carry, masks).objective()),
                within(1e-5 * largest + 1e-7));
      }
    }
  }

  /** Estimates the derivative with respect to {@code values[i]}, using finite differences. */
  private static double slope(double[] values, int i, DoubleSupplier function) {
    double epsilon = 1e-6;
    double value = values[i];
    values[i] = value + epsilon;
    double above = function.getAsDouble();
    values[i] = value - epsilon;
    double below = function.getAsDouble();
    values[i] = value;
    return (above - below) / (2 * epsilon);
  }

  /** Recovers the gradients from one update, as {@code (before - after) / lr}. */
  private static List<double[]> gradients(List<float[]> before, List<float[]> after) {
    List<double[]> gradients = new ArrayList<>();
    for (int i = 0; i < before.size(); i++) {
      double[] gradient = new double[before.get(i).length];
      for (int j = 0; j < gradient.length; j++) {
        gradient[j] = ((double) before.get(i)[j] - after.get(i)[j]) / LEARNING_RATE;
      }
      gradients.add(gradient);
    }
    return gradients;
  }

  private static double norm(List<double[]> gradients) {
    return Math.sqrt(gradients.stream().flatMapToDouble(Arrays::stream).map(g -> g * g).sum());
  }

  @ParameterizedTest
  @CsvSource({
    "BY_INPUT,HIGHWAY,1",
    "BY_INPUT,PLAIN,1",
    "FIXED,HIGHWAY,1",
    "FIXED,PLAIN,1",
    "BY_INPUT,HIGHWAY,2",
    "FIXED,HIGHWAY,4"
  })
  void scoring_has_no_dropout_and_no_penalties_but_scales_states_down(
      Wired wired, NodeForm form, int threads) {
    RecurrentCell cell = CELLS.get(3);
    WeightsShape shape = shape(form, cell);
    Regularization bare = Regularization.none(ALL.maxHiddenNorm(), 1);
    ReferenceModel.Outcome expected =
        new ReferenceModel(shape, cell, bare)
            .run(
                doubles(weights(shape, cell)),
                Drawn.minibatch(4, 6, Drawn.BATCH),
                Drawn.state(4),
                DropoutMasks.draw(Drawn.RANDOM, 0, Dropouts.NONE, shape, Drawn.BATCH));

    try (CellOfModel model = wired.open(cell, shape, ALL, threads)) {
      model.weights().accept(weights(shape, cell));
      MinibatchScore evaluation =
          model.scoring().evaluate(Drawn.minibatch(4, 6, Drawn.BATCH), Drawn.state(4));

      assertThat(evaluation.tokens()).isEqualTo(18);
      assertThat(evaluation.perplexity()).isCloseTo(Math.exp(expected.loss()), within(1e-3));
      assertThat(ReferenceModel.doubles(evaluation.carry()))
          .containsExactly(expected.carry(), within(1e-5));
    }
  }

  @ParameterizedTest
  @EnumSource(Wired.class)
  void the_gradient_is_scaled_down_to_its_largest_norm(Wired wired) {
    RecurrentCell cell = CELLS.get(3);
    WeightsShape shape = shape(NodeForm.HIGHWAY, cell);
    List<float[]> before = weights(shape, cell);

    try (CellOfModel model = wired.open(cell, shape, Regularization.none(25, 0.125f))) {
      model.weights().accept(before);
      Stepped step = model.training().train(Drawn.minibatch(1), Drawn.state(1), LEARNING_RATE, 1);

      assertThat(step.gradientNorm()).isGreaterThan(0.125f);
      assertThat(norm(gradients(before, model.read().get()))).isCloseTo(0.125, within(1e-6));
    }
  }

  @Test
  void some_hidden_states_of_these_tests_reach_the_largest_norm_and_others_do_not() {
    List<Double> norms = new ArrayList<>();
    for (RecurrentCell cell : CELLS) {
      WeightsShape shape = shape(NodeForm.HIGHWAY, cell);
      double[] carry =
          new ReferenceModel(shape, cell, ALL)
              .run(
                  doubles(weights(shape, cell)),
                  Drawn.minibatch(1),
                  Drawn.state(1),
                  DropoutMasks.draw(Drawn.RANDOM, 1, ALL.dropouts(), shape, Drawn.BATCH))
              .carry();
      for (int row = 0; row < Drawn.BATCH; row++) {
        int start = row * Drawn.HIDDEN;
        norms.add(norm(List.of(Arrays.copyOfRange(carry, start, start + Drawn.HIDDEN))));
      }
    }

    assertThat(norms).anyMatch(norm -> norm > 0.599).anyMatch(norm -> norm < 0.59);
  }
}
