package org.actornas.languagemodel.optimizer;

import org.actornas.tensorflow.UpdateGuard;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * Adam with decoupled weight decay (Loshchilov and Hutter, 2019), for one variable: {@code w = (1 -
 * lr d) w - lr s m' / (sqrt(v') + e)}. Here m' and v' are the running means of the gradient and of
 * its square, corrected for their start at zero.
 *
 * @param first the variable m
 * @param second the variable v
 * @param step the number of this step, from 1; a scalar
 * @param scale s, a factor on the learning rate
 * @param decay d
 */
public record AdamW(
    Variable first, Variable second, Operand<TFloat32> step, float scale, float decay) {
  private static final float FIRST_DECAY = 0.8f;
  private static final float SECOND_DECAY = 0.99f;
  private static final float EPSILON = 1e-8f;

  Op update(Ops tf, Variable weights, Operand<TFloat32> gradient, UpdateGuard guard) {
    Operand<TFloat32> rate = guard.rate();
    Op decayed =
        tf.assignSubVariableOp(
            weights.handle(), tf.math.mul(weights.value(), tf.math.mul(rate, tf.constant(decay))));
    return tf.withControlDependencies(decayed)
        .train
        .resourceApplyAdam(
            weights.handle(),
            first.handle(),
            second.handle(),
            tf.math.pow(tf.constant(FIRST_DECAY), step),
            tf.math.pow(tf.constant(SECOND_DECAY), step),
            tf.math.mul(rate, tf.constant(scale)),
            guard.decay(FIRST_DECAY),
            guard.decay(SECOND_DECAY),
            tf.constant(EPSILON),
            gradient);
  }
}
