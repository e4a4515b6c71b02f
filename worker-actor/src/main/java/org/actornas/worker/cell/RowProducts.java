package org.actornas.worker.cell;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;

/**
 * Computes the matrix products {@code x M} inside the loop over time steps. The input x has one row
 * per stream. The weight matrix M is the same for all time steps.
 *
 * @param swapped whether the products are computed as {@code (M^T x^T)^T}. For large matrices,
 *     TensorFlow is up to 30 % faster in this way
 */
record RowProducts(boolean swapped) {
  /**
   * The smallest hidden size at which the swapped product is faster despite its two extra
   * transpositions.
   */
  private static final int LARGE = 500;

  static RowProducts of(int hidden) {
    return new RowProducts(hidden >= LARGE);
  }

  /** Prepares a matrix W so that {@link #times} multiplies by W. */
  Operand<TFloat32> by(Ops tf, Operand<TFloat32> w) {
    return swapped ? transposed(tf, w) : w;
  }

  /** Prepares a matrix W so that {@link #times} multiplies by the transpose of W. */
  Operand<TFloat32> byTransposed(Ops tf, Operand<TFloat32> w) {
    return swapped ? w : transposed(tf, w);
  }

  /**
   * Returns the product {@code x M}.
   *
   * @param x the input, with one row per stream
   * @param matrix the result of {@link #by} or {@link #byTransposed}
   */
  Operand<TFloat32> times(Ops tf, Operand<TFloat32> x, Operand<TFloat32> matrix) {
    return swapped
        ? transposed(tf, tf.linalg.matMul(matrix, x, MatMul.transposeB(true)))
        : tf.linalg.matMul(x, matrix);
  }

  private static Operand<TFloat32> transposed(Ops tf, Operand<TFloat32> matrix) {
    return tf.linalg.transpose(matrix, tf.constant(new int[] {1, 0}));
  }
}
