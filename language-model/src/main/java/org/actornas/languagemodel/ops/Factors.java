package org.actornas.languagemodel.ops;

import org.actornas.tensorflow.Precision;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TBfloat16;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * Converts and multiplies the factors of matrix products. A factor has the type {@code TFloating}:
 * float32 or bfloat16, as the {@link Precision} says. In float32, a conversion adds no operation.
 * Convert a tensor once, before it is copied or enters a loop, and use it in all of its products.
 *
 * <p>TensorFlow's kernels sum in float32, but round the result to the type of the factors. None
 * returns the float32 sum itself.
 */
public final class Factors {
  private Factors() {}

  /** Converts a tensor to a factor. */
  @SuppressWarnings("unchecked") // both types extend TFloating, and an operand is only read
  public static Operand<TFloating> of(Ops tf, Precision precision, Operand<TFloat32> tensor) {
    Operand<? extends TFloating> factor =
        precision == Precision.FLOAT32 ? tensor : tf.dtypes.cast(tensor, TBfloat16.class);
    return (Operand<TFloating>) factor;
  }

  /** Converts a factor or a product to float32, which is exact. */
  public static Operand<TFloat32> widen(Ops tf, Operand<TFloating> factor) {
    return isFloat32(factor)
        ? factor.asOutput().expect(TFloat32.class)
        : tf.dtypes.cast(factor, TFloat32.class);
  }

  public static boolean isFloat32(Operand<TFloating> factor) {
    return factor.type().equals(TFloat32.class);
  }

  /** Multiplies two matrices with {@code MatMul}. */
  public static Operand<TFloat32> product(
      Ops tf, Operand<TFloating> left, Operand<TFloating> right, MatMul.Options... options) {
    return widen(tf, tf.linalg.matMul(left, right, options));
  }

  /**
   * Multiplies with {@code BatchMatMulV2}, which uses oneDNN's matmul primitive on a CPU. The Java
   * API has a class only for {@code BatchMatMulV3}, which does not.
   */
  public static Operand<TFloat32> batchProduct(
      Ops tf, Operand<TFloating> left, Operand<TFloating> right) {
    return widen(tf, batchProduct(tf, left, right, false));
  }

  /** Multiplies tensors of any one type, and may transpose the right matrices. */
  public static <T extends TFloating> Operand<T> batchProduct(
      Ops tf, Operand<T> left, Operand<T> right, boolean transposed) {
    return tf.scope()
        .opBuilder("BatchMatMulV2", "BatchMatMul")
        .addInput(left.asOutput())
        .addInput(right.asOutput())
        .setAttr("adj_y", transposed)
        .build()
        .output(0);
  }
}
