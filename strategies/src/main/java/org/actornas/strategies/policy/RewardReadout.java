package org.actornas.strategies.policy;

import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;

/**
 * Predicts the advantage of an architecture from the final hidden state h of the LSTM, as {@code h
 * v + c}. So the LSTM learns states that tell good architectures from bad ones.
 *
 * @param output the weight vector v, [H, 1], where H is the number of hidden units
 * @param outputBias the bias c, [1]
 */
record RewardReadout(Variable output, Variable outputBias) {
  /**
   * The weight of the reward prediction error in the policy's total loss. With a weight of 1, the
   * policy learns too slowly.
   */
  private static final float WEIGHT = 0.1f;

  static RewardReadout add(Variables variables, int hidden) {
    return new RewardReadout(
        variables.add("reward-output", Shape.of(hidden, 1)),
        variables.add("reward-" + PolicyVariables.OUTPUT_BIAS, Shape.of(1)));
  }

  /**
   * Computes the mean squared error over R sampled architectures, scaled by {@link #WEIGHT}.
   * Expanding the square gives a constant term {@code advantage^2}, which is left out because it
   * has no gradient.
   *
   * @param hidden the final hidden state of each architecture, [R, H]
   * @param advantages each architecture's advantage divided by R, [R]
   * @param weights each architecture's weight 1 / R in the mean, [R]
   */
  Operand<TFloat32> loss(
      Ops tf, Operand<TFloat32> hidden, Operand<TFloat32> advantages, Operand<TFloat32> weights) {
    Operand<TFloat32> predicted =
        tf.reshape(
            tf.math.add(tf.linalg.matMul(hidden, output.value()), outputBias.value()),
            tf.constant(new int[] {-1}));
    Operand<TFloat32> errors =
        tf.math.sub(
            tf.math.mul(weights, tf.math.square(predicted)),
            tf.math.mul(tf.constant(2f), tf.math.mul(advantages, predicted)));
    return tf.math.mul(
        tf.constant(WEIGHT), tf.reduceSum(errors, tf.constant(0), ReduceSum.keepDims(false)));
  }
}
