package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.FloatArray;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryTest {
  @ParameterizedTest
  @CsvSource({"0", "0 0 2", "2 0 3 0 0 1 0"})
  void the_gradients_through_memory_and_projection_are_the_finite_differences(String decisions) {
    RecurrentCell cell = RecurrentCell.parse(decisions);
    WeightsShape sizes =
        Drawn.shape(NodeForm.HIGHWAY, cell.nodes(), true)
            .withMemory(true)
            .projecting(3, Drawn.HIDDEN);
    LstmPassTest.requireFiniteDifferences(new CellShape(cell, sizes), 0.01f, 3e-4);
  }

  @Test
  void shared_weights_train_a_cell_with_memory_as_its_own_graph_does() {
    RecurrentCell cell = RecurrentCell.parse("2 0 1 0 0");
    WeightsShape shape = Drawn.shape(NodeForm.HIGHWAY, 3, true).withMemory(true);
    List<float[]> weights =
        new CellShape(cell, shape)
            .initialWeights(Drawn.RANDOM, 0.9f).arrays().values().stream()
                .map(FloatArray::values)
                .toList();
    Regularization clipped = Regularization.none(0.5f, 100);
    try (CellOfModel fed = CellOfModel.fed(cell, shape, clipped, SessionSettings.singleThreaded());
        CellOfModel fixed =
            CellOfModel.fixed(cell, shape, clipped, SessionSettings.singleThreaded())) {
      for (CellOfModel model : List.of(fed, fixed)) {
        model.weights().accept(weights);
        model
            .training()
            .train(Drawn.minibatch(1), Drawn.weights(9, Drawn.BATCH * shape.state()), 1, 0);
      }
      for (int i = 0; i < weights.size(); i++) {
        assertThat(fed.read().get().get(i))
            .containsExactly(fixed.read().get().get(i), within(1e-5f))
            .isNotEqualTo(weights.get(i));
      }
    }
  }

  @Test
  void the_first_nodes_of_a_shared_cell_are_a_cell_and_the_others_stay_untrained() {
    Map<BlockName, float[]> shallow = trained(RecurrentCell.parse("2 0 1"));
    Map<BlockName, float[]> deep = trained(RecurrentCell.parse("2 0 1 1 0"));

    shallow.forEach(
        (block, values) -> assertThat(deep.get(block)).containsExactly(values, within(1e-6f)));
    float[] unused = Objects.requireNonNull(deep.get(CellBlocks.edge(1, 2)));
    assertThat(unused).isEqualTo(Drawn.weights(1, unused.length));
    assertThat(deep.get(CellBlocks.edge(0, 1))).isNotEqualTo(unused);
  }

  private static Map<BlockName, float[]> trained(RecurrentCell cell) {
    WeightsShape shape = Drawn.shape(NodeForm.HIGHWAY, cell.nodes(), true).withMemory(true);
    try (SharedModel model =
        new SharedModel(
            new ModelSettings(shape, Drawn.BATCH, Drawn.STEPS, Regularization.none(25, 1)),
            SessionSettings.singleThreaded(),
            Drawn.RANDOM)) {
      shape.blocks().forEach((block, size) -> model.write(block, Drawn.weights(1, size.size())));
      model.limitDepth(2);
      Stepped.train(model, cell, Drawn.minibatch(1), new float[Drawn.BATCH * shape.state()], 1, 0);
      return shape.blocks().keySet().stream()
          .collect(Collectors.toMap(block -> block, model::read));
    }
  }
}
