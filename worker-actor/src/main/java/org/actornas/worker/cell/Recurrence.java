package org.actornas.worker.cell;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The recurrence {@code h_t = cell(x_t, h_{t-1})}: the common part of {@link ForwardPass} and
 * {@link BackwardPass}.
 *
 * <p>Inside both loops, each stream is a column of a matrix: [H, B]. Outside the loops, each stream
 * is a row: [B, H]. The formulas inside the loops are therefore transposed: {@code p W} becomes
 * {@code W^T p}. With columns, a {@link Shard}'s products with large weight matrices are faster.
 * Also, the halves of a pre-activation are contiguous, so splitting it is cheap.
 *
 * @param wiring the architecture of the cell
 * @param matrices one matrix per {@linkplain Wiring#groups node group}, which holds the nodes'
 *     weight matrices side by side. For k nodes, its shape is [H, k C]
 * @param text the minibatch, which provides the number of time steps T and the initial state h_0
 * @param stateMask the dropout mask for the previous hidden state, [H, B]. It applies only where
 *     the state is multiplied by the recurrent matrix
 */
record Recurrence(
    GraphScope scope,
    NodeEquations equations,
    HiddenNormClip normClip,
    Wiring wiring,
    List<Operand<TFloat32>> matrices,
    TextInput text,
    @Nullable Operand<TFloat32> stateMask) {

  /** Creates a loop over the time steps, and passes the architecture and the dropout mask to it. */
  TimeLoop loop() {
    TimeLoop loop = new TimeLoop(scope, text.steps());
    wiring.in(loop);
    if (stateMask != null) {
      loop.in(stateMask);
    }
    return loop;
  }

  /** Applies dropout to h_{t-1}. */
  Operand<TFloat32> dropped(TimeLoop.Step step, Operand<TFloat32> state) {
    return stateMask == null ? state : step.tf().math.mul(state, step.get(stateMask));
  }

  /**
   * Transposes the matrix of each time step. This converts [T, B, n] to the layout of the loops,
   * [T, n, B], and back.
   */
  Operand<TFloat32> transposeSteps(Operand<TFloat32> matrices) {
    return scope.tf().linalg.transpose(matrices, scope.tf().array(0, 2, 1));
  }

  /**
   * Returns one group's elements of a list that the forward pass filled with one element per group
   * and step, [T, B, n].
   */
  Operand<TFloat32> ofForward(TensorList list, int group) {
    return transposeSteps(list.gather(scope.tf(), places(group)));
  }

  /**
   * Returns one group's elements of a list that the backward pass filled with one element per group
   * and step, [T, B, n]. The first time step comes first.
   */
  Operand<TFloat32> ofBackward(TensorList list, int group) {
    Ops tf = scope.tf();
    return transposeSteps(
        list.gather(tf, tf.reverse(places(matrices.size() - 1 - group), tf.array(0))));
  }

  /**
   * Returns the indices {@code t G + offset} for all time steps t, where G is the number of groups.
   */
  private Operand<TInt32> places(int offset) {
    Ops tf = scope.tf();
    Operand<TInt32> groups = tf.constant(matrices.size());
    return tf.range(tf.constant(offset), tf.math.mul(text.steps(), groups), groups);
  }
}
