package org.actornas.languagemodel.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.Stepped;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedModelTest {
  private static final Regularization REGULARIZATION =
      new Regularization(
          new Dropouts(0.1f, 0.2f, 0.2f, 0.3f, 0), new Penalties(1e-4f, 0, 0), 25, 0.5f);
  private static final WeightsShape SHAPE = Drawn.shape(NodeForm.HIGHWAY, 5, true);
  private static final RecurrentCell CELL = Drawn.cell(5, 0);

  private static SharedModel unwritten(WeightsShape shape) {
    return new SharedModel(
        new ModelSettings(shape, Drawn.BATCH, Drawn.STEPS, REGULARIZATION),
        SessionSettings.singleThreaded(),
        Drawn.RANDOM);
  }

  /** A model with {@link #weights}; the caller closes it. */
  private static SharedModel model(WeightsShape shape) {
    SharedModel model = unwritten(shape);
    weights(shape).forEach(model::write);
    return model;
  }

  private static Map<BlockName, float[]> weights(WeightsShape shape) {
    Map<BlockName, float[]> weights = new LinkedHashMap<>();
    shape
        .blocks()
        .forEach(
            (block, size) ->
                weights.put(block, Drawn.weights(block.text().hashCode(), size.size())));
    return weights;
  }

  private static List<int[]> bits(SharedModel model, WeightsShape shape) {
    return shape.blocks().keySet().stream().map(block -> bits(model.read(block))).toList();
  }

  private static int[] bits(float[] values) {
    int[] bits = new int[values.length];
    for (int i = 0; i < bits.length; i++) {
      bits[i] = Float.floatToRawIntBits(values[i]);
    }
    return bits;
  }

  @Test
  void edges_outside_the_architecture_do_not_change_by_a_bit() {
    WeightsShape shape = Drawn.shape(NodeForm.HIGHWAY, 12, true);
    RecurrentCell cell = Drawn.cell(12, 0);
    List<BlockName> touched = shape.touchedBy(List.of(cell));

    try (SharedModel model = model(shape)) {
      for (int i = 0; i < 3; i++) {
        Stepped.train(model, cell, Drawn.minibatch(i), Drawn.state(i), 1, i);
      }

      weights(shape)
          .forEach(
              (block, before) -> {
                int[] after = bits(model.read(block));
                if (touched.contains(block)) {
                  assertThat(after).as("%s", block).isNotEqualTo(bits(before));
                } else {
                  assertThat(after).as("%s", block).isEqualTo(bits(before));
                }
              });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void every_block_reads_back_as_it_was_written(boolean tied) {
    WeightsShape shape = Drawn.shape(NodeForm.PLAIN, 5, tied);

    try (SharedModel model = model(shape)) {
      assertThat(bits(model, shape))
          .usingRecursiveComparison()
          .isEqualTo(weights(shape).values().stream().map(SharedModelTest::bits).toList());
    }
  }

  @Test
  void weights_are_zeros_before_they_are_written() {
    try (SharedModel model = unwritten(SHAPE)) {
      SHAPE
          .blocks()
          .forEach(
              (block, size) -> assertThat(model.read(block)).containsOnly(0).hasSize(size.size()));
    }
  }

  @ParameterizedTest
  @EnumSource(NodeForm.class)
  void one_cell_learns_a_short_repeating_text_by_heart(NodeForm form) {
    WeightsShape shape = new WeightsShape(8, 16, 16, 4, form);
    ModelSettings settings = new ModelSettings(shape, 2, 6, Regularization.none(25, 1));
    CounterRandom random = new CounterRandom(1);
    InitialWeights initial = new InitialWeights(random, 0.3f);
    RecurrentCell cell = RecurrentCell.parse("0 0 1 1 0 1 3");
    // the word after a 3 depends on the words before the 3
    int[] text = {1, 3, 5, 2, 3, 7, 0, 4, 6};

    try (SharedModel model = new SharedModel(settings, SessionSettings.singleThreaded(), random)) {
      shape.blocks().forEach((block, size) -> model.write(block, initial.of(shape, block)));
      float[] carry = new float[2 * 16];
      float loss = Float.NaN;
      for (int step = 0; step < 500; step++) {
        Stepped done =
            Stepped.train(model, cell, repeating(text, step * 6, 6, 2), carry, 0.5f, step);
        carry = done.carry();
        loss = done.loss();
      }

      assertThat(loss).isLessThan(0.02f);
    }
  }

  /**
   * Returns a minibatch of {@code steps} time steps, starting at {@code from}. Each stream repeats
   * the text.
   */
  private static Minibatch repeating(int[] text, int from, int steps, int batch) {
    int[] inputs = new int[steps * batch];
    int[] targets = new int[steps * batch];
    for (int t = 0; t < steps; t++) {
      for (int b = 0; b < batch; b++) {
        inputs[t * batch + b] = text[(from + t + 4 * b) % text.length];
        targets[t * batch + b] = text[(from + t + 4 * b + 1) % text.length];
      }
    }
    return new Minibatch(steps, batch, inputs, targets);
  }

  @Test
  void the_same_seed_gives_identical_weights_twice() {
    List<List<int[]>> trained = new ArrayList<>();
    for (int run = 0; run < 2; run++) {
      try (SharedModel model = model(SHAPE)) {
        float[] carry = new float[Drawn.BATCH * Drawn.HIDDEN];
        for (int i = 0; i < 20; i++) {
          carry =
              Stepped.train(model, Drawn.cell(5, i), Drawn.minibatch(i), carry, 0.5f, i).carry();
        }
        trained.add(bits(model, SHAPE));
      }
    }

    assertThat(trained.get(0)).usingRecursiveComparison().isEqualTo(trained.get(1));
  }

  @Test
  void another_counter_draws_another_dropout() {
    try (SharedModel model = model(SHAPE)) {
      float once = Stepped.train(model, CELL, Drawn.minibatch(0), Drawn.state(0), 0, 1).loss();

      assertThat(Stepped.train(model, CELL, Drawn.minibatch(0), Drawn.state(0), 0, 1).loss())
          .isEqualTo(once);
      assertThat(Stepped.train(model, CELL, Drawn.minibatch(0), Drawn.state(0), 0, 2).loss())
          .isNotEqualTo(once);
    }
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.POSITIVE_INFINITY, 3e38f})
  void a_step_that_is_not_finite_changes_no_weight(float wild) {
    try (SharedModel model = model(SHAPE)) {
      float[] recurrent = model.read(CellBlocks.RECURRENT);
      Arrays.fill(recurrent, wild);
      model.write(CellBlocks.RECURRENT, recurrent);
      List<int[]> before = bits(model, SHAPE);

      Stepped step = Stepped.train(model, CELL, Drawn.minibatch(0), Drawn.state(0), 1, 0);

      assertThat(step.applied()).isFalse();
      assertThat(Float.isFinite(step.loss()) && Float.isFinite(step.gradientNorm())).isFalse();
      assertThat(step.carry()).hasSize(Drawn.BATCH * Drawn.HIDDEN).containsOnly(0);
      assertThat(bits(model, SHAPE)).usingRecursiveComparison().isEqualTo(before);
    }
  }

  @Test
  void training_goes_on_after_a_dropped_step() {
    float[] poison = new float[Drawn.BATCH * Drawn.HIDDEN];
    Arrays.fill(poison, Float.NaN);

    try (SharedModel model = model(SHAPE)) {
      Stepped dropped = Stepped.train(model, CELL, Drawn.minibatch(0), poison, 1, 0);
      Stepped next = Stepped.train(model, CELL, Drawn.minibatch(1), dropped.carry(), 1, 1);

      assertThat(dropped.applied()).isFalse();
      assertThat(next.applied()).isTrue();
    }
  }

  @Test
  void a_text_scored_in_pieces_has_the_loss_of_the_whole() {
    int batch = 7;
    Minibatch whole = Drawn.minibatch(0, 23, batch);

    try (SharedModel model = model(SHAPE)) {
      float[] carry = new float[batch * Drawn.HIDDEN];
      MinibatchScore atOnce = model.evaluate(CELL, whole, carry);
      double inPieces = 0;
      for (int from = 0; from < 23; from += 10) {
        MinibatchScore piece =
            model.evaluate(CELL, steps(whole, from, Math.min(23, from + 10)), carry);
        inPieces += piece.totalLoss();
        carry = piece.carry();
      }

      assertThat(inPieces).isCloseTo(atOnce.totalLoss(), within(1e-4));
      assertThat(carry).containsExactly(atOnce.carry(), within(1e-5f));
    }
  }

  private static Minibatch steps(Minibatch whole, int from, int to) {
    int batch = whole.batch();
    return new Minibatch(
        to - from,
        batch,
        Arrays.copyOfRange(whole.inputs(), from * batch, to * batch),
        Arrays.copyOfRange(whole.targets(), from * batch, to * batch));
  }

  @Test
  void a_token_counts_fully_whose_probability_leaves_the_range_of_floats() {
    Minibatch minibatch = new Minibatch(1, 3, new int[] {0, 1, 2}, new int[] {4, 3, 5});
    float[] carry = new float[Drawn.BATCH * Drawn.HIDDEN];

    try (SharedModel model = model(SHAPE)) {
      float[] bias = new float[Drawn.VOCABULARY];
      model.write(CellBlocks.SOFTMAX_BIAS, bias);
      double before = model.evaluate(CELL, minibatch, carry).totalLoss();
      bias[3] = -500;
      model.write(CellBlocks.SOFTMAX_BIAS, bias);

      double total = model.evaluate(CELL, minibatch, carry).totalLoss();

      // the loss rises by just under 500, because suppressing word 3 makes the other two targets
      // slightly more likely
      assertThat(total - before).isBetween(499.0, 500.0);
      assertThat(Stepped.train(model, CELL, minibatch, carry, 0, 0).applied()).isTrue();
    }
  }

  @Test
  void arguments_of_another_size_are_rejected_with_both_sizes() {
    Minibatch minibatch = Drawn.minibatch(0);
    float[] carry = Drawn.state(0);

    try (SharedModel model = model(SHAPE)) {
      assertThatThrownBy(() -> model.evaluate(RecurrentCell.of(0, 0, 1), minibatch, carry))
          .hasMessage("a cell of 2 nodes does not fit weights for 5");
      assertThatThrownBy(() -> model.evaluate(CELL, minibatch, new float[4]))
          .hasMessage("the state has 4 values. 3 streams need 15.");
      assertThatThrownBy(() -> model.train(CELL, Drawn.minibatch(0, 4, 2), 1, 0))
          .hasMessageContaining("2 streams of 4 steps. Training takes 3 streams of at most 4.");
      assertThatThrownBy(() -> model.write(CellBlocks.RECURRENT, new float[3]))
          .hasMessage("3 values were given for block recurrent. It has 50.");
      assertThatThrownBy(() -> model.read(CellBlocks.edge(4, 5)))
          .hasMessage("these weights have no block edge-4-5");
      assertThatThrownBy(() -> model.read(CellBlocks.DECODER))
          .hasMessage("these weights have no block decoder");
      for (String name :
          List.of("Embedding", "edge", "edge-1", "edge-2-2", "edge-3-1", "edge--1-2")) {
        assertThatThrownBy(() -> model.read(new BlockName(name)))
            .hasMessage("these weights have no block " + name);
      }
    }
  }
}
