package org.actornas.languagemodel.optimizer;

import org.actornas.tensorflow.UpdateGuard;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * Adam (Kingma and Ba, 2015) for a variable of which a step may use only some slices. The moments
 * of the other slices stay as they are. The caller corrects the learning rate by {@link #rateAt}.
 *
 * @param first the handle of the running mean of the gradient
 * @param second the handle of the running mean of its square
 */
public record LazyAdam(Operand<? extends TType> first, Operand<? extends TType> second) {
  private static final float FIRST_DECAY = 0.9f;
  private static final float SECOND_DECAY = 0.999f;
  private static final float EPSILON = 1e-8f;

  /** Corrects a learning rate for the moments' start at zero. Steps count from 1. */
  public static float rateAt(long step, float rate) {
    return (float)
        (rate
            * Math.sqrt(1 - StrictMath.pow(SECOND_DECAY, (double) step))
            / (1 - StrictMath.pow(FIRST_DECAY, (double) step)));
  }

  Op update(Ops tf, Variable weights, Operand<TFloat32> gradient, UpdateGuard guard) {
    Operand<TFloat32> corrected = tf.constant(0f); // in place of the decay rates' powers
    return tf.train.resourceApplyAdam(
        weights.handle(),
        first,
        second,
        corrected,
        corrected,
        guard.rate(),
        guard.decay(FIRST_DECAY),
        guard.decay(SECOND_DECAY),
        tf.constant(EPSILON),
        gradient);
  }

  Op update(
      Ops tf,
      Operand<? extends TType> weights,
      Operand<TInt32> id,
      Operand<TFloat32> gradient,
      UpdateGuard guard) {
    Operand<TFloat32> rate = guard.rate();
    Ops ifApplied = tf.withControlDependencies(tf.identity(rate)); // a skipped step has no rate
    Operand<TFloat32> mean = averaged(ifApplied, first, id, gradient, FIRST_DECAY, guard);
    Operand<TFloat32> square =
        averaged(ifApplied, second, id, tf.math.square(gradient), SECOND_DECAY, guard);
    return tf.withControlDependencies(
            tf.resourceScatterUpdate(first, id, mean), tf.resourceScatterUpdate(second, id, square))
        .resourceScatterSub(
            weights,
            id,
            tf.math.div(
                tf.math.mul(mean, rate), tf.math.add(tf.math.sqrt(square), tf.constant(EPSILON))));
  }

  private static Operand<TFloat32> averaged(
      Ops tf,
      Operand<? extends TType> moment,
      Operand<TInt32> id,
      Operand<TFloat32> value,
      float decay,
      UpdateGuard guard) {
    return tf.math.add(
        tf.math.mul(tf.resourceGather(moment, id, TFloat32.class), guard.decay(decay)),
        tf.math.mul(value, tf.constant(1 - decay)));
  }
}
