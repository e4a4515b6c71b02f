package org.actornas.languagemodel.darts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.BackwardPass;
import org.actornas.languagemodel.cell.ForwardPass;
import org.actornas.languagemodel.cell.Recurrence;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.scan.Sequences;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;
import org.tensorflow.types.family.TType;

/**
 * Computes the gradient of the loss with respect to the weight of each choice, as in DARTS (Liu et
 * al., 2019). In DARTS, the value of node j is a weighted sum of all values that it could have:
 *
 * <pre>{@code
 * v_j = sum over parents i and activations a of w_ia f_a(v_i, W_ij)
 * }</pre>
 *
 * <p>The term f_a(v_i, W_ij) is the value that node j would have with parent i and activation a. In
 * this class the weights are one-hot: w_ia is 1 for the actual parent and activation of node j, and
 * 0 otherwise. The gradient is the inner product {@code dL/dw_ia = <dv_j, f_a(v_i, W_ij)>}. This
 * formula ignores the fact that changing a parent can also change which nodes are averaged into the
 * cell's output.
 */
public final class ChoiceGradients {
  private final Recurrence cell;
  private final Ops tf;
  private final Operand<TFloating> previous; // h_{t-1} of all steps, [1, T*B, H]
  private final Operand<TFloat32> highways; // the starts of the highway of node 0, [1, T*B, H]
  private final Operand<TFloat32> values; // the values of all nodes, [N, T*B, H]
  private final Operand<TFloat32> dValues; // their gradients, [N, T*B, H]

  public ChoiceGradients(Recurrence cell, ForwardPass forward, BackwardPass backward) {
    this.cell = cell;
    this.tf = cell.scope().tf();
    this.previous = stack(forward.parents(), 1);
    this.highways = cell.hasMemory() ? stack(forward.highways(), 1) : Factors.widen(tf, previous);
    this.values = stack(forward.values(), cell.wiring().nodes());
    this.dValues = stack(backward.valueGradients(), cell.wiring().nodes());
  }

  /** Stacks the first {@code count} sequences, with one row per token: [count, T*B, H]. */
  private <T extends TType> Operand<T> stack(Sequences<T> sequences, int count) {
    return tf.stack(
        IntStream.range(0, count)
            .mapToObj(i -> cell.tokenRows(sequences.get(tf, i), cell.hidden()))
            .toList());
  }

  /**
   * Returns the gradients as a matrix [1 + N (N-1) / 2, 4]. The first row is for node 0. The others
   * are for the edges, in the order of their ids. Each column is for an activation.
   *
   * @param projection the input projection {@code x_t W_x + b}, [T, B, C]
   * @param edges the matrices of all edges, [N (N-1) / 2, H, C]
   */
  public Operand<TFloat32> of(Operand<TFloat32> projection, Operand<TFloating> edges) {
    int nodes = cell.wiring().nodes();
    int columns = cell.equations().parts() * cell.hidden();
    Operand<TFloat32> input = tf.reshape(projection, tf.constant(new int[] {1, -1, columns}));
    Operand<TFloat32> z =
        tf.math.add(
            input,
            product(previous, tf.expandDims(cell.matrices().get(0).value(), tf.constant(0))));
    List<Operand<TFloat32>> rows = new ArrayList<>(List.of(of(0, z, highways)));
    Operand<TFloating> factors = cell.scope().factor(values);
    for (int node = 1; node < nodes; node++) {
      Operand<TFloating> ofEdges = slice(edges, node * (node - 1) / 2, node);
      rows.add(of(node, product(slice(factors, 0, node), ofEdges), slice(values, 0, node)));
    }
    return tf.concat(rows, tf.constant(0));
  }

  /**
   * Returns the gradients of one node's choices. A choice combines one of k possible parents with
   * an activation.
   *
   * @param z the node's pre-activation with each parent, [k, T*B, C]
   * @param parents the values of the parents, [k, T*B, H]
   * @return a row for each parent and a column for each activation, [k, 4]
   */
  private Operand<TFloat32> of(int node, Operand<TFloat32> z, Operand<TFloat32> parents) {
    Operand<TFloat32> dv = slice(dValues, node, 1); // [1, T*B, H]
    List<Operand<TFloat32>> parts =
        List.copyOf(tf.split(tf.constant(2), z, (long) cell.equations().parts()).output());
    List<Operand<TFloat32>> columns = new ArrayList<>();
    for (Activation activation : Activation.values()) {
      Operand<TFloat32> value =
          cell.equations()
              .value(tf, u -> Activations.apply(tf, activation, u), parts, parents)
              .value();
      columns.add(tf.reduceSum(tf.math.mul(dv, value), tf.constant(new int[] {1, 2})));
    }
    return tf.linalg.transpose(tf.stack(columns), tf.constant(new int[] {1, 0}));
  }

  /** Returns {@code count} matrices, starting at index {@code begin}. */
  private <T extends TType> Operand<T> slice(Operand<T> matrices, int begin, int count) {
    return tf.slice(
        matrices, tf.constant(new int[] {begin, 0, 0}), tf.constant(new int[] {count, -1, -1}));
  }

  /**
   * Only oneDNN uses a CPU's instructions for bfloat16. In float32, it would change the rounding.
   */
  private Operand<TFloat32> product(Operand<TFloating> left, Operand<TFloating> right) {
    return Factors.isFloat32(left)
        ? tf.train.batchMatMul(left, right, TFloat32.class)
        : Factors.batchProduct(tf, left, right);
  }
}
