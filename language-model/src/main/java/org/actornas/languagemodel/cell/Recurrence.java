package org.actornas.languagemodel.cell;

import java.util.List;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.StateScaling;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TType;

/**
 * The recurrence {@code h_t = cell(x_t, h_{t-1})}: the common part of {@link ForwardPass} and
 * {@link BackwardPass}.
 *
 * <p>Inside both loops, each stream is a column of a matrix: [H, B]. Outside the loops, each stream
 * is a row: [B, H]. The formulas inside the loops are therefore transposed: {@code p W} becomes
 * {@code W^T p}. With columns, a {@code Shard}'s products with large weight matrices are faster.
 * Also, the halves of a pre-activation are contiguous, so splitting it is cheap.
 *
 * @param hidden the hidden size H
 * @param hasMemory see {@link WeightsShape#memory}
 * @param wiring the architecture of the cell
 * @param matrices the matrix of each {@linkplain Wiring#groups node group}
 */
public record Recurrence(
    GraphScope scope,
    int hidden,
    boolean hasMemory,
    NodeEquations equations,
    StateScaling normClip,
    Wiring wiring,
    List<GroupMatrix> matrices) {

  /** Converts a state [B, H] to the layout of the loops, [H, B], and back. */
  public Operand<TFloat32> transpose(Operand<TFloat32> state) {
    return scope.tf().linalg.transpose(state, scope.tf().array(1, 0));
  }

  /**
   * Transposes the matrix of each time step. This converts [T, B, n] to the layout of the loops,
   * [T, n, B], and back.
   */
  public <T extends TType> Operand<T> transposeSteps(Operand<T> matrices) {
    return scope.tf().linalg.transpose(matrices, scope.tf().array(0, 2, 1));
  }

  /** Converts the matrices of all time steps from [T, n, B] to one row per token, [T*B, n]. */
  public <T extends TType> Operand<T> tokenRows(Operand<T> matrices, int n) {
    return TextInput.rows(scope.tf(), transposeSteps(matrices), n);
  }

  /**
   * Converts the matrices of all time steps from [T, n, B] to one column per token, [n, T*B]. This
   * is faster than {@link #tokenRows}, because the values of the B streams stay together.
   */
  public <T extends TType> Operand<T> tokenColumns(Operand<T> matrices, int n) {
    Ops tf = scope.tf();
    return tf.reshape(tf.linalg.transpose(matrices, tf.array(1, 0, 2)), tf.array(n, -1));
  }
}
