package org.actornas.languagemodel.darts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.Stepped;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MixedCellTest {
  private static final int NODES = 4;
  private static final Minibatch MINIBATCH = Drawn.minibatch(1);

  private static WeightsShape shape(NodeForm form, boolean bounded) {
    return new WeightsShape(
        Drawn.VOCABULARY,
        Drawn.HIDDEN,
        Drawn.HIDDEN,
        NODES,
        form,
        false,
        new WeightsShape.Extras(
            bounded ? Normalization.LAYER : Normalization.NONE, false, bounded, Parts.NONE));
  }

  private static SharedModel model(WeightsShape shape, int shards) {
    SharedModel model =
        new SharedModel(
            new ModelSettings(shape, Drawn.BATCH, Drawn.STEPS, Regularization.none(0.6f, 1e6f)),
            new SessionSettings(Device.CPU, 1, shards),
            Drawn.RANDOM);
    reset(model, shape);
    return model;
  }

  private static void reset(SharedModel model, WeightsShape shape) {
    shape
        .blocks()
        .forEach(
            (block, size) ->
                model.write(block, Drawn.weights(block.text().hashCode(), size.size())));
  }

  private static List<Double> only(RecurrentCell cell) {
    List<Double> weights = new ArrayList<>(Collections.nCopies(4 * MixedCell.firstRow(NODES), 0.0));
    for (int node = 0; node < NODES; node++) {
      weights.set(
          4 * (MixedCell.firstRow(node) + (node == 0 ? 0 : cell.parent(node)))
              + cell.activation(node).decision(),
          1.0);
    }
    return weights;
  }

  @ParameterizedTest
  @CsvSource({
    "HIGHWAY,false,LEAVES,1,4",
    "PLAIN,false,ALL,1,4",
    "HIGHWAY,true,LEAVES,2,4",
    "HIGHWAY,false,LEAVES,1,3",
    "HIGHWAY,false,ALL,1,2"
  })
  void weights_of_zero_and_one_train_as_their_cell_does(
      NodeForm form, boolean bounded, CellOutput output, int shards, int depth) {
    WeightsShape shape = shape(form, bounded);
    RecurrentCell cell = new RecurrentCell(Drawn.cell(NODES, 2).architecture(), output);
    float[] carry = Drawn.weights(5, Drawn.BATCH * shape.state());
    try (SharedModel single = model(shape, shards);
        SharedModel mixed = model(shape, shards)) {
      single.limitDepth(depth);
      mixed.limitDepth(depth);
      Stepped expected = Stepped.train(single, cell, MINIBATCH, carry, 1, 0);

      Stepped step =
          Stepped.enqueued(
              mixed, carry, () -> mixed.enqueueMixture(only(cell), cell, MINIBATCH, 1, 0));

      assertThat(step.loss()).isCloseTo(expected.loss(), within(1e-5f));
      assertThat(step.carry()).containsExactly(expected.carry(), within(1e-5f));
      shape
          .blocks()
          .keySet()
          .forEach(
              block ->
                  assertThat(mixed.read(block))
                      .as(block.text())
                      .containsExactly(single.read(block), within(1e-5f)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HIGHWAY,false,LEAVES,1,4",
    "PLAIN,false,ALL,1,4",
    "HIGHWAY,true,LEAVES,2,4",
    "HIGHWAY,false,LEAVES,1,3",
    "HIGHWAY,false,ALL,1,2"
  })
  void the_gradients_of_a_mixture_are_the_slopes_of_its_loss(
      NodeForm form, boolean bounded, CellOutput output, int shards, int depth) {
    WeightsShape shape = shape(form, bounded);
    RecurrentCell like = new RecurrentCell(Drawn.cell(NODES, 2).architecture(), output);
    List<Double> mixture =
        new Random(1).doubles(4L * MixedCell.firstRow(NODES), 0.02, 0.14).boxed().toList();
    double step = 0.005;
    try (SharedModel model = model(shape, shards)) {
      model.limitDepth(depth);
      List<Double> gradients = model.evaluateMixture(mixture, like, MINIBATCH).gradients();
      double largest = gradients.stream().mapToDouble(Math::abs).max().orElseThrow();
      assertThat(largest).isGreaterThan(0.005);
      for (int i = 0; i < mixture.size(); i++) {
        double[] losses = new double[2];
        for (int side = 0; side < 2; side++) {
          List<Double> moved = new ArrayList<>(mixture);
          moved.set(i, mixture.get(i) + (2 * side - 1) * step);
          losses[side] = model.evaluateMixture(moved, like, MINIBATCH).loss();
        }
        assertThat(gradients.get(i))
            .as("weight %d", i)
            .isCloseTo((losses[1] - losses[0]) / (2 * step), within(0.02 * largest));
      }

      // A small step of descent lowers the loss by the rate times the squared gradient.
      TrainingStep before = model.trainMixture(mixture, like, MINIBATCH, 0.002f, 0);
      double fall = before.loss() - model.evaluateMixture(mixture, like, MINIBATCH).loss();
      assertThat(fall / (0.002 * Math.pow(before.gradientNorm(), 2))).isCloseTo(1, within(0.03));
    }
  }
}
