package org.actornas.languagemodel.ops;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * A matrix of which most rows are zero. TensorFlow's Python API calls this form indexed slices.
 *
 * @param indices the row of the matrix for each row of {@code values}, [n]. If an index occurs
 *     several times, its rows are added
 * @param values the rows that are not zero, [n, columns]
 */
public record SparseRows(Operand<TInt32> indices, Operand<TFloat32> values) {
  public SparseRows plus(Ops tf, SparseRows other) {
    Operand<TInt32> axis = tf.constant(0);
    return new SparseRows(
        tf.concat(List.of(indices, other.indices), axis),
        tf.concat(List.of(values, other.values), axis));
  }

  /** Returns the sum of this matrix and a dense one. TensorFlow copies the whole dense matrix. */
  public Operand<TFloat32> addTo(Ops tf, Operand<TFloat32> matrix) {
    return tf.tensorScatterNdAdd(matrix, tf.expandDims(indices, tf.constant(1)), values);
  }

  /** Returns a dense matrix minus this one. TensorFlow copies the whole dense matrix. */
  public Operand<TFloat32> subtractFrom(Ops tf, Operand<TFloat32> matrix) {
    return tf.tensorScatterNdSub(matrix, tf.expandDims(indices, tf.constant(1)), values);
  }
}
