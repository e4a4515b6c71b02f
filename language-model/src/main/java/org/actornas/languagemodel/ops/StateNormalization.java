package org.actornas.languagemodel.ops;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.math.Mean;
import org.tensorflow.types.TFloat32;

/**
 * Gives the states of all cells the same scale: {@code h = s (m - mean(m))}, where {@code s = g /
 * sqrt(variance(m) + e)}. It has no weights.
 *
 * @param axis the axis of [H, B] along which the mean and the variance are taken
 */
record StateNormalization(int axis) implements StateScaling {

  /** g. With states of variance 1, the model does not learn at the usual learning rates. */
  private static final float GAIN = 0.25f;

  /** e, which limits the gradient of the nearly constant states of an untrained model. */
  private static final float EPSILON = 1e-2f;

  @Override
  public HiddenNormClip.Clipped clip(Ops tf, Operand<TFloat32> mean) {
    Operand<TFloat32> centred = tf.math.sub(mean, mean(tf, mean));
    Operand<TFloat32> variance =
        tf.math.add(mean(tf, tf.math.square(centred)), tf.constant(EPSILON));
    Operand<TFloat32> scale = tf.math.mul(tf.constant(GAIN), tf.math.rsqrt(variance));
    return new HiddenNormClip.Clipped(tf.math.mul(centred, scale), scale);
  }

  /** Returns {@code dm = s (dh - mean(dh) - h mean(h dh) / g^2)}. */
  @Override
  public Operand<TFloat32> gradient(Ops tf, Operand<TFloat32> dh, HiddenNormClip.Clipped clipped) {
    Operand<TFloat32> h = clipped.state();
    Operand<TFloat32> radial =
        tf.math.mul(tf.constant(1 / (GAIN * GAIN)), mean(tf, tf.math.mul(h, dh)));
    return tf.math.mul(
        clipped.scale(), tf.math.sub(tf.math.sub(dh, mean(tf, dh)), tf.math.mul(h, radial)));
  }

  private Operand<TFloat32> mean(Ops tf, Operand<TFloat32> matrix) {
    return tf.math.mean(matrix, tf.constant(axis), Mean.keepDims(true));
  }
}
