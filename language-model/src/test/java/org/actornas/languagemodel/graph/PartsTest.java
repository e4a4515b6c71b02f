package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.actornas.languagemodel.cell.Copying;
import org.actornas.languagemodel.cell.Lookup;
import org.actornas.languagemodel.cell.Matches;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.languagemodel.training.SmallTraining;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The gradients of the parts, and their agreement between shared weights and a model of its own.
 */
class PartsTest {
  /**
   * Three tokens make up most of the text, so that it has more matches than fit, of all lengths.
   */
  private static final int[] TOKENS =
      new SplittableRandom(1)
          .ints(900, 0, 40)
          .map(draw -> draw < Drawn.VOCABULARY ? draw : draw % 3)
          .toArray();

  private static final Minibatch TEXT =
      SmallTraining.corpus(Drawn.VOCABULARY, TOKENS, TOKENS)
          .streams(Split.TRAIN, Drawn.BATCH)
          .at(21, Drawn.STEPS);

  private static RecurrentCell model(String text) {
    return ArchitectureText.parse(text).architecture();
  }

  private static CellShape shape(String text) {
    RecurrentCell model = model(text);
    WeightsShape sizes = Drawn.shape(NodeForm.HIGHWAY, model.nodes(), true).with(model.parts());
    return new CellShape(model, model.parts().lstm() ? sizes.asLstm() : sizes);
  }

  private static WeightSet weights(CellShape shape) {
    Map<String, FloatArray> arrays = new LinkedHashMap<>();
    shape
        .weights()
        .forEach(
            (name, size) ->
                arrays.put(
                    name,
                    new FloatArray(
                        size, Drawn.weights(name.hashCode(), (int) FloatArray.size(size)))));
    return new WeightSet(arrays);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lstm + gate",
        "0 0 3 + gate",
        "lstm + copying 40",
        "2 0 0 + gate + copying 400",
        "lstm + lookup 16",
        "lstm + copying 40 + lookup 64",
        "lstm + gate + layer 0 0 3 0 2 1 0"
      })
  void the_gradients_are_the_finite_differences(String text) {
    CellShape shape = shape(text);
    // Copying and the lookup read the embedding as a constant. The next test covers that gradient.
    LstmPassTest.requireFiniteDifferences(
        shape,
        weights(shape),
        TEXT,
        name -> !(name.equals("embedding") && text.matches(".*(copying|lookup).*")),
        0.01f,
        3e-4);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"lstm + gate + copying 400", "lstm + gate + copying 400 + lookup 16 + layer 0"})
  void without_a_query_the_gradient_of_the_embedding_is_the_finite_difference_too(String text) {
    CellShape shape = shape(text);
    WeightSet weights = weights(shape);
    List<String> heads =
        text.contains("lookup")
            ? List.of(Copying.WEIGHTS, Copying.BIAS, Lookup.WEIGHTS, Lookup.BIAS)
            : List.of(Copying.WEIGHTS, Copying.BIAS);
    for (String name : heads) {
      int columns = (name.endsWith("copy") ? Copying.PRIOR : Lookup.PRIOR).size() + Drawn.HIDDEN;
      float[] values = weights.get(name).values();
      for (int end = columns; end <= values.length; end += columns) {
        Arrays.fill(values, end - Drawn.HIDDEN, end, 0);
      }
    }

    LstmPassTest.requireFiniteDifferences(shape, weights, TEXT, "embedding"::equals, 0.01f, 3e-4);
  }

  @ParameterizedTest
  @CsvSource({
    "0, cpu",
    "2 0 3 + copying 400, cpu",
    "0 0 3 1 0 + gate, cpu",
    "lstm, cpu",
    "lstm + gate + copying 400, cpu",
    "0 0 3 1 0 + gate + copying 400, gpu:0" // the graph for a GPU also runs on a CPU
  })
  void shared_weights_train_a_model_as_its_own_graph_does(String text, Device device) {
    CellShape own = shape(text);
    WeightSet weights = weights(own);
    WeightsShape all =
        Drawn.shape(NodeForm.HIGHWAY, 3, true).with(Layout.withParts().sharedParts());
    Regularization plain = Regularization.none(25, 100);
    SessionSettings session = Drawn.uncompiled(device);
    try (SharedModel shared =
            new SharedModel(
                new ModelSettings(all, Drawn.BATCH, Drawn.STEPS, plain), session, Drawn.RANDOM);
        CellModel fixed = new CellModel(own, Drawn.BATCH, plain, session, Drawn.RANDOM)) {
      all.blocks().forEach((block, size) -> shared.write(block, Drawn.weights(1, size.size())));
      weights
          .arrays()
          .forEach((name, array) -> shared.write(block(own.cell(), name), array.values()));
      fixed.write(CellModel.Weights.CURRENT, weights);

      Stepped step =
          Stepped.train(shared, own.cell(), TEXT, new float[Drawn.BATCH * all.sharedState()], 1, 0);

      float loss =
          Stepped.train(fixed, TEXT, new float[Drawn.BATCH * own.sizes().state()], 1, 0).loss();
      assertThat(step.loss()).isCloseTo(loss, within(1e-5f));
      assertThat(step.carry()).hasSize(Drawn.BATCH * 2 * Drawn.HIDDEN);
      Map<BlockName, float[]> expected = new HashMap<>();
      all.blocks().forEach((block, size) -> expected.put(block, Drawn.weights(1, size.size())));
      fixed
          .read(CellModel.Weights.CURRENT)
          .arrays()
          .forEach((name, array) -> expected.put(block(own.cell(), name), array.values()));
      expected.forEach(
          (block, values) ->
              assertThat(shared.read(block))
                  .as(block.text())
                  .containsExactly(values, within(1e-5f)));
    }
  }

  private static BlockName block(RecurrentCell model, String weights) {
    UnaryOperator<BlockName> own = model.parts().lstm() ? CellBlocks::ofLstm : block -> block;
    return switch (weights) {
      case "w_input" -> own.apply(CellBlocks.INPUT);
      case "b_input" -> own.apply(CellBlocks.INPUT_BIAS);
      case "w_recurrent" -> own.apply(CellBlocks.RECURRENT);
      case "edge_1" -> CellBlocks.edge(0, 1);
      case "edge_2" -> CellBlocks.edge(model.parent(2), 2);
      default -> CellBlocks.ofPart(weights);
    };
  }

  @Test
  void matches_are_the_successors_of_the_most_similar_contexts_within_the_window() {
    int[] text = new int[60];
    Arrays.fill(text, 9);
    int[][] passages = {{1, 2, 3, 4}, {1, 2, 3, 5}, {8, 8, 3, 6}, {8, 2, 0, 7}, {1, 2, 3, 0}};
    int[] places = {0, 30, 40, 50, 56};
    for (int i = 0; i < places.length; i++) {
      System.arraycopy(passages[i], 0, text, places[i], 4);
    }
    Minibatch last = new Streams(text, 1).at(58, 1);

    // 4 and 5 follow "1 2 3", 6 follows "3", and 7 follows "2" and another token. Ids count from 1.
    assertThat(new Matches(last, new Shard(0, 1, 1), 55, 10).tokens).startsWith(6, 7, 8, 0);
    assertThat(new Matches(last, new Shard(0, 1, 1), 56, 10).tokens).startsWith(6, 5, 7, 8, 0);
    assertThat(new Matches(last, new Shard(0, 1, 1), 0, 10).tokens).containsOnly(0);
  }
}
