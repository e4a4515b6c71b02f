package org.actornas.languagemodel.ops;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * Joins and splits matrices along one axis. All operations share one constant for the axis, because
 * a loop runs each constant in each step.
 */
public final class MatrixAxis {
  private final Ops tf;
  private final Operand<TInt32> axis;

  private MatrixAxis(Ops tf, int axis) {
    this.tf = tf;
    this.axis = tf.constant(axis);
  }

  /** Returns the axis along which matrices lie above each other. */
  public static MatrixAxis rows(Ops tf) {
    return new MatrixAxis(tf, 0);
  }

  /** Returns the axis along which matrices lie side by side. */
  public static MatrixAxis columns(Ops tf) {
    return new MatrixAxis(tf, 1);
  }

  public <T extends TType> Operand<T> join(List<Operand<T>> matrices) {
    return matrices.size() == 1 ? matrices.get(0) : tf.concat(matrices, axis);
  }

  /** Splits a matrix into parts of equal size. */
  public List<Operand<TFloat32>> split(Operand<TFloat32> matrix, int parts) {
    return parts == 1
        ? List.of(matrix)
        : List.copyOf(tf.split(axis, matrix, (long) parts).output());
  }
}
