package org.actornas.languagemodel.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tensorflow.Graph;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;

class SoftmaxLossTest {
  /**
   * There are two words. The target has the logit 0, so the loss is {@code log(1 + exp(other))}.
   */
  @ParameterizedTest
  @ValueSource(floats = {-200, 0, 3, 68, 70, 88, 200})
  void loss_and_gradients_are_right_however_improbable_the_target_is(float other) {
    try (Graph graph = new Graph();
        Session session = SessionSettings.singleThreaded().open(graph)) {
      GraphScope scope = GraphScope.portable(graph);
      Ops tf = scope.tf();
      SoftmaxLoss.WithGradients loss =
          new SoftmaxLoss(
                  scope,
                  SoftmaxLoss.Layer.of(
                      scope,
                      tf.constant(new float[][] {{0}, {other / 2}}),
                      tf.constant(new float[2])),
                  tf.constant(new float[][] {{2}}),
                  tf.constant(new int[] {0}))
              .meanWithGradients(1);
      SoftmaxLoss.LayerGradient.Dense dLayer = loss.dLayer().dense(tf);
      float p = (float) (1 / (1 + Math.exp(-other)));

      try (Result result =
          session
              .runner()
              .fetch(loss.mean())
              .fetch(dLayer.bias())
              .fetch(dLayer.decoder())
              .fetch(loss.dOutputs())
              .run()) {
        assertThat(Feeds.scalar(result, 0))
            .isCloseTo((float) Math.log1p(Math.exp(other)), within(1e-4f));
        assertThat(Feeds.array(result, 1)).containsExactly(new float[] {-p, p}, within(1e-5f));
        assertThat(Feeds.array(result, 2))
            .containsExactly(new float[] {-2 * p, 2 * p}, within(1e-5f));
        assertThat(Feeds.array(result, 3)[0]).isCloseTo(p * other / 2, within(1e-4f));
      }
    }
  }
}
