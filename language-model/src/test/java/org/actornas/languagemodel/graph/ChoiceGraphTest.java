package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.DropoutMasks;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.ReferenceModel.Detour;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChoiceGraphTest {
  private static final Regularization BARE = Regularization.none(0.6f, 1);
  private static final Minibatch MINIBATCH = Drawn.minibatch(1);
  private static final float[] ZERO = new float[Drawn.BATCH * Drawn.HIDDEN];

  @ParameterizedTest
  @CsvSource({"HIGHWAY,1", "PLAIN,1", "HIGHWAY,2"})
  void a_gradient_says_how_the_loss_changes_if_a_choice_gets_a_share_of_its_node(
      NodeForm form, int shards) {
    WeightsShape shape = Drawn.shape(form, 5, true);
    RecurrentCell cell = new RecurrentCell(Drawn.cell(5, 2).architecture(), CellOutput.ALL);
    ReferenceModel.Outcome plain = reference(shape, cell, null);

    ChoiceGraph.Scored scored;
    try (SharedModel model =
        new SharedModel(
            new ModelSettings(shape, Drawn.BATCH, Drawn.STEPS, BARE),
            new SessionSettings(Device.CPU, 1, shards),
            Drawn.RANDOM)) {
      shape.blocks().keySet().forEach(block -> model.write(block, weights(shape, block)));
      scored = model.evaluateChoices(cell, MINIBATCH);
    }

    assertThat(scored.loss()).isCloseTo(plain.loss(), within(1e-5));
    List<Double> left = new ArrayList<>(scored.gradients());
    for (int step = 0; step < cell.architecture().size(); step++) {
      int choices = RecurrentCell.space(5).choices(step);
      List<Double> gradients = left.subList(0, choices);
      double chosen = gradients.get(cell.architecture().decision(step));
      for (int choice = 0; choice < choices; choice++) {
        assertThat(gradients.get(choice) - chosen)
            .as("choice %d of decision %d", choice, step)
            .isCloseTo(slope(shape, cell, step, choice), within(1e-5));
      }
      gradients.clear();
    }
    assertThat(left).isEmpty();
  }

  /**
   * Estimates by finite differences how fast the loss changes as an alternative choice is mixed
   * into the cell.
   */
  private static double slope(WeightsShape shape, RecurrentCell cell, int step, int choice) {
    double share = 1e-5;
    return (loss(shape, cell, step, choice, share) - loss(shape, cell, step, choice, -share))
        / (2 * share);
  }

  private static double loss(
      WeightsShape shape, RecurrentCell cell, int step, int choice, double share) {
    int node = RecurrentCell.nodeOf(step);
    boolean isActivation = RecurrentCell.isActivation(step);
    int parent = node == 0 ? 0 : isActivation ? cell.parent(node) : choice;
    Activation activation = isActivation ? Activation.of(choice) : cell.activation(node);
    double[] matrix =
        node == 0
            ? new double[0]
            : ReferenceModel.doubles(weights(shape, CellBlocks.edge(parent, node)));
    return reference(shape, cell, new Detour(node, activation, parent, matrix, share)).loss();
  }

  private static ReferenceModel.Outcome reference(
      WeightsShape shape, RecurrentCell cell, @Nullable Detour detour) {
    List<double[]> weights =
        shape.touchedBy(List.of(cell)).stream()
            .map(block -> ReferenceModel.doubles(weights(shape, block)))
            .toList();
    return new ReferenceModel(shape, cell, BARE, detour)
        .run(
            weights,
            MINIBATCH,
            ZERO,
            DropoutMasks.draw(Drawn.RANDOM, 0, Dropouts.NONE, shape, Drawn.BATCH));
  }

  private static float[] weights(WeightsShape shape, BlockName block) {
    Map<BlockName, BlockSize> sizes = shape.blocks();
    return Drawn.weights(block.text().hashCode(), Objects.requireNonNull(sizes.get(block)).size());
  }
}
