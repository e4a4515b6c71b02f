package org.actornas.strategies.policy;

import org.actornas.protocol.architecture.Architecture;
import org.actornas.runs.plan.PolicySettings;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/** Turns the results of the {@link OutputLayers} into logits. */
interface Logits {

  static Logits of(DecisionLayout layout, PolicySettings.Logits settings) {
    return settings.ordered()
        ? new OrderedLogits(layout, settings.temperature())
        : new Squashed(layout, settings);
  }

  /**
   * Computes the logits of S consecutive decisions, [S, R, C].
   *
   * @param first the first of the decisions
   * @param product h_t W_t, [S, R, C]. It may be [R, C] for one decision, and so is then the result
   * @param bias b_t, [S, 1, C] or [1, C]
   */
  Operand<TFloat32> of(Ops tf, int first, Operand<TFloat32> product, Operand<TFloat32> bias);

  /** Changes the biases, [D * C], so that the first choices of an architecture become likelier. */
  void favour(Architecture choices, float[] bias);

  /** The logits of ENAS: {@code k * tanh((h_t W_t + b_t) / T)}. */
  record Squashed(DecisionLayout layout, PolicySettings.Logits settings) implements Logits {
    /** With the settings of ENAS, a favoured choice begins six times as likely as any other. */
    private static final float FAVOUR = 0.9f;

    @Override
    public Operand<TFloat32> of(
        Ops tf, int first, Operand<TFloat32> product, Operand<TFloat32> bias) {
      return tf.math.mul(
          tf.math.tanh(
              tf.math.mul(tf.math.add(product, bias), tf.constant(1 / settings.temperature()))),
          tf.constant(settings.tanhConstant()));
    }

    @Override
    public void favour(Architecture choices, float[] bias) {
      for (int step = 0; step < choices.size(); step++) {
        bias[step * layout.width() + choices.decision(step)] = FAVOUR * settings.temperature();
      }
    }
  }
}
