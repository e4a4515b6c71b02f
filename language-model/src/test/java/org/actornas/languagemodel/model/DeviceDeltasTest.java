package org.actornas.languagemodel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.Stepped;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.tensorflow.Device;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeviceDeltasTest {
  /** Some blocks have an odd number of values. */
  private static final WeightsShape SHAPE = Drawn.shape(NodeForm.HIGHWAY, 4, false);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_device_computes_the_same_bits_as_the_host(boolean inRound) {
    Regularization dropout =
        new Regularization(new Dropouts(0.1f, 0.1f, 0.1f, 0.1f, 0.1f), Penalties.NONE, 25, 1);
    ModelSettings settings = new ModelSettings(SHAPE, Drawn.BATCH, Drawn.STEPS, dropout);
    List<BlockValue> base = new InitialWeights(Drawn.RANDOM, 0.5f).of(SHAPE);
    try (SharedModel model =
        new SharedModel(settings, Drawn.uncompiled(Device.gpu(0)), Drawn.RANDOM)) {
      for (BlockValue block : base) {
        model.write(block.name(), block.values());
        model.deltas().mark(block.name());
      }
      assertThat(
              Stepped.train(model, Drawn.cell(4, 0), Drawn.minibatch(0), Drawn.state(0), 40, 0)
                  .applied())
          .isTrue();

      for (BlockValue block : base) {
        float[] trained = model.read(block.name());
        float[] delta = new BlockDelta(block.name(), 0, block.values()).addedTo(trained, -1);
        float[] stored = new BlockDelta(block.name(), 0, delta).addedTo(block.values(), 1);

        assertThat(model.deltas().take(block.name(), inRound))
            .isEqualTo(inRound ? Bfloat16.pack(delta) : delta);
        assertThat(model.read(block.name())).isEqualTo(inRound ? trained : stored);
      }
    }
  }
}
