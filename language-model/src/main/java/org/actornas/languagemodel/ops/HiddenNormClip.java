package org.actornas.languagemodel.ops;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;

/**
 * Clips the L2 norm of each column of the hidden state.
 *
 * @param maxNorm the maximum norm r, which must be positive; infinity for no limit
 */
public record HiddenNormClip(float maxNorm) implements StateScaling {

  /**
   * A state within the limit.
   *
   * @param state the clipped state h, [H, B]
   * @param scale the scale factor s of each column, [1, B]
   */
  public record Clipped(Operand<TFloat32> state, Operand<TFloat32> scale) {}

  /**
   * Scales down each column whose norm exceeds r. A column m becomes {@code h = s m}, where {@code
   * s = min(1, r / |m|)}.
   *
   * @param mean the hidden state before clipping, [H, B]
   */
  @Override
  public Clipped clip(Ops tf, Operand<TFloat32> mean) {
    Operand<TFloat32> squares = columnSums(tf, tf.math.square(mean)); // [1, B]
    // a column of zeros gives 1/0 = infinity, so its scale is 1
    Operand<TFloat32> scale =
        tf.math.minimum(tf.constant(1f), tf.math.mul(tf.constant(maxNorm), tf.math.rsqrt(squares)));
    return new Clipped(tf.math.mul(mean, scale), scale);
  }

  /**
   * Backpropagates through {@link #clip}. For a column that was scaled down, {@code dm = s (dh - h
   * (h . dh) / r^2)}. For any other column, {@code dm = dh}.
   *
   * @param dh the gradient of the clipped state, [H, B]
   * @param clipped the result of the clipping
   * @return the gradient dm of the state before clipping, [H, B]
   */
  @Override
  public Operand<TFloat32> gradient(Ops tf, Operand<TFloat32> dh, Clipped clipped) {
    Operand<TFloat32> state = clipped.state();
    Operand<TFloat32> scale = clipped.scale();
    Operand<TFloat32> wasScaled =
        tf.dtypes.cast(tf.math.less(scale, tf.constant(1f)), TFloat32.class); // [1, B]
    Operand<TFloat32> radial =
        tf.math.mul(
            columnSums(tf, tf.math.mul(state, dh)),
            tf.math.mul(wasScaled, tf.constant(1 / (maxNorm * maxNorm)))); // [1, B]
    return tf.math.mul(scale, tf.math.sub(dh, tf.math.mul(state, radial)));
  }

  private static Operand<TFloat32> columnSums(Ops tf, Operand<TFloat32> matrix) {
    return tf.reduceSum(matrix, tf.constant(0), ReduceSum.keepDims(true));
  }
}
