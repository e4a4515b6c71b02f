package org.actornas.worker.cell;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Joins and splits matrices by columns. All operations share one constant for the axis, because a
 * loop runs each constant in each step.
 */
final class Columns {
  private final Ops tf;
  private final Operand<TInt32> axis;

  Columns(Ops tf) {
    this.tf = tf;
    this.axis = tf.constant(1);
  }

  /** Joins matrices with the same number of rows side by side. */
  Operand<TFloat32> join(List<Operand<TFloat32>> matrices) {
    return matrices.size() == 1 ? matrices.get(0) : tf.concat(matrices, axis);
  }

  /** Splits a matrix into parts with equal numbers of columns. */
  List<Operand<TFloat32>> split(Operand<TFloat32> matrix, int parts) {
    return parts == 1
        ? List.of(matrix)
        : List.copyOf(tf.split(axis, matrix, (long) parts).output());
  }
}
