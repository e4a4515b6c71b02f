package org.actornas.tensorflow;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;

/**
 * Lets an optimizer skip a step that is not finite, so that its weights and moments stay as they
 * are. An update must take its rate, its gradient and its decay rates from here.
 */
public sealed interface UpdateGuard {
  /**
   * Guards a step.
   *
   * @param rate the learning rate, a scalar
   * @param isFinite whether to take the step, a scalar
   */
  static UpdateGuard of(
      Ops tf, boolean isCompiled, Operand<TFloat32> rate, Operand<TBool> isFinite) {
    return isCompiled
        ? new Neutral(tf, tf.select(isFinite, rate, tf.constant(0f)), isFinite)
        : new Branch(tf, tf.switchCond(rate, isFinite).outputTrue());
  }

  Operand<TFloat32> rate();

  /** Guards a gradient, or a factor on it. */
  Operand<TFloat32> guarded(Operand<TFloat32> gradient);

  /** Returns the decay rate of a moment. */
  Operand<TFloat32> decay(float rate);

  /** A skipped step has no rate, so TensorFlow runs no operation that reads it. */
  record Branch(Ops tf, Operand<TFloat32> rate) implements UpdateGuard {
    @Override
    public Operand<TFloat32> guarded(Operand<TFloat32> gradient) {
      return gradient;
    }

    @Override
    public Operand<TFloat32> decay(float rate) {
      return tf.constant(rate);
    }
  }

  /**
   * A skipped step runs with values that change nothing. A compiled branch would make the device
   * wait for the host.
   */
  record Neutral(Ops tf, Operand<TFloat32> rate, Operand<TBool> isFinite) implements UpdateGuard {
    @Override
    public Operand<TFloat32> guarded(Operand<TFloat32> gradient) {
      return tf.select(isFinite, gradient, tf.constant(0f));
    }

    @Override
    public Operand<TFloat32> decay(float rate) {
      return tf.select(isFinite, tf.constant(rate), tf.constant(1f));
    }
  }
}
