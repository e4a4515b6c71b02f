package org.actornas.languagemodel.optimizer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.Drawn;
import org.actornas.languagemodel.graph.Stepped;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.model.SharedOptimizer;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Test;

class LazyAdamTest {
  private static final WeightsShape SHAPE = Drawn.shape(NodeForm.HIGHWAY, 4, true);
  private static final RecurrentCell CELL = Drawn.cell(4, 2);
  private static final float[] CARRY = Drawn.weights(5, Drawn.BATCH * Drawn.HIDDEN);
  private static final float RATE = 0.01f;

  private static SharedModel model(SharedOptimizer optimizer) {
    SharedModel model =
        new SharedModel(
            new ModelSettings(
                SHAPE, Drawn.BATCH, Drawn.STEPS, Regularization.none(25, 1e6f), optimizer),
            SessionSettings.singleThreaded(),
            Drawn.RANDOM);
    SHAPE
        .blocks()
        .forEach(
            (block, size) ->
                model.write(block, Drawn.weights(block.text().hashCode(), size.size())));
    return model;
  }

  /**
   * A step of SGD with a large rate shows the gradient, from which the test computes Adam's step.
   */
  @Test
  void steps_follow_the_published_rule_and_a_skipped_one_leaves_no_trace() {
    Map<BlockName, double[][]> moments = new HashMap<>();
    try (SharedModel adam = model(SharedOptimizer.ADAM);
        SharedModel sgd = model(SharedOptimizer.SGD)) {
      for (int step = 1; step <= 3; step++) {
        Map<BlockName, float[]> before = new HashMap<>();
        SHAPE.blocks().keySet().forEach(block -> before.put(block, adam.read(block)));
        before.forEach(sgd::write);
        var unused = Stepped.train(sgd, CELL, Drawn.minibatch(step), CARRY, 1e4f, 0);
        unused = Stepped.train(adam, CELL, Drawn.minibatch(step), CARRY, RATE, 0);

        for (Map.Entry<BlockName, float[]> block : before.entrySet()) {
          float[] expected = block.getValue();
          float[] descended = sgd.read(block.getKey());
          double[][] own =
              moments.computeIfAbsent(block.getKey(), any -> new double[2][expected.length]);
          for (int i = 0; i < expected.length; i++) {
            double gradient = (expected[i] - descended[i]) / 1e4;
            own[0][i] = 0.9 * own[0][i] + 0.1 * gradient;
            own[1][i] = 0.999 * own[1][i] + 0.001 * gradient * gradient;
            expected[i] -=
                (float)
                    (RATE
                        * Math.sqrt(1 - Math.pow(0.999, step))
                        / (1 - Math.pow(0.9, step))
                        * own[0][i]
                        / (Math.sqrt(own[1][i]) + 1e-8));
          }
          assertThat(adam.read(block.getKey()))
              .as("%s after step %d", block.getKey(), step)
              .containsExactly(expected, within(RATE / 100));
        }
      }

      float[] broken = new float[CARRY.length];
      Arrays.fill(broken, Float.NaN);
      assertThat(Stepped.train(adam, CELL, Drawn.minibatch(4), broken, RATE, 0).applied())
          .isFalse();
      var _ = Stepped.train(adam, CELL, Drawn.minibatch(4), CARRY, RATE, 0);
      assertThat(adam.evaluate(CELL, Drawn.minibatch(4), CARRY).perplexity()).isFinite();
    }
  }
}
