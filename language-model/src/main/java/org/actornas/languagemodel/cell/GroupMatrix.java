package org.actornas.languagemodel.cell;

import java.util.List;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.scan.TimeStep;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * The matrix W of a {@linkplain Wiring#groups node group}, and its products in the time loops. W
 * holds the matrices of the group's k nodes side by side, so its shape is [H, k C]. The cells of a
 * {@link CellsInput} have a matrix each, [K, H, C].
 *
 * <p>On a CPU, TensorFlow computes {@code MatMul} with oneDNN's sgemm, and {@code BatchMatMulV2}
 * with oneDNN's matmul primitive. The primitive takes longer to start, but multiplies a large
 * matrix with a few columns faster. It is fast only if it need not transpose the large matrix.
 */
public final class GroupMatrix {
  /** The smallest hidden size at which the matmul primitive is used. */
  public static final int LARGE = 512;

  private final Operand<TFloating> value;
  private final @Nullable Operand<TFloating> transposed; // only for the matmul primitive

  public GroupMatrix(GraphScope scope, Operand<TFloating> value, int hidden) {
    Ops tf = scope.tf();
    this.value = value;
    this.transposed =
        scope.isCpu() && hidden >= LARGE ? tf.linalg.transpose(value, tf.array(1, 0)) : null;
  }

  /** Returns W. */
  public Operand<TFloating> value() {
    return value;
  }

  /** Returns {@code W^T p}, [k C, B], for the group's input p, [H, B]. */
  public Operand<TFloat32> forward(TimeStep loop, Operand<TFloating> p) {
    if (value.shape().numDimensions() == 3) {
      return ofEachCell(loop, p);
    }
    return transposed == null
        ? Factors.product(loop.tf(), loop.invariant(value), p, MatMul.transposeA(true))
        : Factors.batchProduct(loop.tf(), loop.invariant(transposed), p);
  }

  private Operand<TFloat32> ofEachCell(TimeStep loop, Operand<TFloating> p) {
    Ops tf = loop.tf();
    Shape size = value.shape();
    Operand<TFloating> byCell = tf.reshape(p, tf.array(size.get(1), size.get(0), -1));
    Operand<TFloating> z = tf.linalg.einsum(List.of(loop.invariant(value), byCell), "khc,hkb->ckb");
    return Factors.widen(tf, tf.reshape(z, tf.array(size.get(2), -1)));
  }

  /** Returns {@code W dz}, [H, B], for the gradient dz of the pre-activations, [k C, B]. */
  public Operand<TFloat32> backward(TimeStep loop, Operand<TFloating> dz) {
    return transposed == null
        ? Factors.product(loop.tf(), loop.invariant(value), dz)
        : Factors.batchProduct(loop.tf(), loop.invariant(value), dz);
  }
}
