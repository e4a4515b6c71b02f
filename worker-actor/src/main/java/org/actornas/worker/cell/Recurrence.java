package org.actornas.worker.cell;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The recurrence {@code h_t = cell(x_t, h_{t-1})}: the common part of {@link ForwardPass} and
 * {@link BackwardPass}.
 *
 * @param wiring the architecture of the cell
 * @param matrices one matrix per {@linkplain Wiring#groups node group}, which holds the nodes'
 *     weight matrices side by side. For k nodes, its shape is [H, k C]
 * @param text the minibatch, which provides the number of time steps T and the initial state h_0
 * @param stateMask the dropout mask for the previous hidden state, [B, H]. It applies only where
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
   * Creates a list with one slot per node and time step. Node j in step t has index {@code t * N +
   * j}.
   */
  TensorList nodeList() {
    Ops tf = scope.tf();
    return TensorList.reserve(tf, tf.math.mul(text.steps(), tf.constant(wiring.nodes())));
  }

  /** Returns each node's {@link #nodeList} index at the given time step, as N scalars. */
  List<Operand<TInt32>> places(Ops tf, Operand<TInt32> time) {
    int nodes = wiring.nodes();
    Operand<TInt32> first = tf.math.mul(time, tf.constant(nodes));
    Operand<TInt32> all = tf.math.add(first, tf.constant(IntStream.range(0, nodes).toArray()));
    return List.copyOf(tf.unstack(all, (long) nodes).output());
  }

  /** Returns the indices of one node in a {@link #nodeList}, for all time steps: [T]. */
  Operand<TInt32> places(int node) {
    Ops tf = scope.tf();
    Operand<TInt32> nodes = tf.constant(wiring.nodes());
    return tf.range(tf.constant(node), tf.math.mul(text.steps(), nodes), nodes);
  }

  /** Joins matrices with the same number of rows side by side. */
  static Operand<TFloat32> beside(Ops tf, List<Operand<TFloat32>> matrices) {
    return matrices.size() == 1 ? matrices.get(0) : tf.concat(matrices, tf.constant(1));
  }

  /** Splits a matrix into parts with equal numbers of columns. */
  static List<Operand<TFloat32>> apart(Ops tf, Operand<TFloat32> matrix, int parts) {
    return parts == 1
        ? List.of(matrix)
        : List.copyOf(tf.split(tf.constant(1), matrix, (long) parts).output());
  }
}
