package org.actornas.languagemodel.darts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.languagemodel.cell.NodeEquations;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.scan.Tape;
import org.actornas.languagemodel.scan.TimeLoop;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.core.Unstack;
import org.tensorflow.types.TFloat32;

/**
 * A node of a {@link MixedCell} in one time step, for all its k parents at once. Let m be the
 * weighted sum of the activations of u, and s the sum of their weights. A highway node then takes
 * {@code s p + sigmoid(c) (m - s p)} from a parent p, and a plain node takes m.
 */
final class MixedNode {
  private final Weights weights;
  private final Operand<TFloat32> parents; // [k, H, B], as are the next two
  private final List<Operand<TFloat32>> activated = new ArrayList<>();
  private final NodeEquations.@Nullable Highway highway;
  private final Operand<TFloat32> value; // [1, H, B]

  /**
   * The weights of a node outside the loops, [k, 1, 1] each.
   *
   * @param sum s
   */
  record Weights(List<Output<TFloat32>> byActivation, Operand<TFloat32> sum) {
    static Weights of(Ops tf, MixedCell cell, int node) {
      Operand<TFloat32> rows =
          tf.slice(
              cell.weights(),
              tf.array(MixedCell.firstRow(node), 0),
              tf.array(Math.max(1, node), -1));
      Operand<TFloat32> columns = tf.reshape(rows, tf.array(-1, 1, 1, Activation.COUNT));
      return new Weights(
          tf.unstack(columns, (long) Activation.COUNT, Unstack.axis(3L)).output(),
          tf.reduceSum(columns, tf.constant(3)));
    }
  }

  /**
   * @param z of the pre-activations, [k, C, B]
   * @param viaHighway what the parents get besides, [k, H, B]; empty for a plain node
   * @param weights of w, [k, 4]
   */
  record Gradient(
      Operand<TFloat32> z, Optional<Operand<TFloat32>> viaHighway, Operand<TFloat32> weights) {}

  /**
   * @param z the pre-activation with each parent, [k, C, B]
   */
  MixedNode(
      TimeLoop loop,
      NodeEquations equations,
      Weights weights,
      Operand<TFloat32> parents,
      Operand<TFloat32> z) {
    Ops tf = loop.tf();
    this.weights = weights;
    this.parents = parents;
    List<Output<TFloat32>> parts = tf.split(tf.constant(1), z, (long) equations.parts()).output();
    List<Operand<TFloat32>> terms = new ArrayList<>();
    for (Activation activation : Activation.values()) {
      activated.add(Activations.apply(tf, activation, parts.get(0)));
      terms.add(
          tf.math.mul(
              activated.get(terms.size()), loop.invariant(weights.byActivation.get(terms.size()))));
    }
    Operand<TFloat32> taken = tf.math.addN(terms);
    if (parts.size() == 1) {
      this.highway = null;
    } else {
      Operand<TFloat32> kept = tf.math.mul(parents, loop.invariant(weights.sum));
      Operand<TFloat32> gate = tf.math.sigmoid(parts.get(1));
      this.highway = new NodeEquations.Highway(gate, tf.math.mul(gate, tf.math.sub(taken, kept)));
      taken = tf.math.add(kept, highway.change());
    }
    this.value = tf.reduceSum(taken, tf.constant(0), ReduceSum.keepDims(true));
  }

  Operand<TFloat32> value() {
    return value;
  }

  /** The tensors that {@link #gradient} needs on the tape. */
  List<Operand<TFloat32>> recorded() {
    List<Operand<TFloat32>> all = new ArrayList<>(activated);
    all.add(parents);
    if (highway != null) {
      all.addAll(List.of(highway.gate(), highway.change()));
    }
    return all;
  }

  /** Backpropagates the gradient of the node's value, [1, H, B], in the body of a backward loop. */
  Gradient gradient(TimeLoop loop, Tape tape, Operand<TFloat32> dv) {
    Ops tf = loop.tf();
    Operand<TFloat32> dm = highway == null ? dv : tf.math.mul(dv, tape.of(highway.gate()));
    List<Operand<TFloat32>> terms = new ArrayList<>();
    List<Operand<TFloat32>> dWeights = new ArrayList<>();
    for (Activation activation : Activation.values()) {
      Operand<TFloat32> y = tape.of(activated.get(terms.size()));
      Operand<TFloat32> dy =
          tf.math.mul(dm, loop.invariant(weights.byActivation.get(terms.size())));
      terms.add(Activations.gradient(tf, activation, y, dy));
      dWeights.add(innerProducts(tf, dm, y));
    }
    Operand<TFloat32> du = tf.math.addN(terms);
    Operand<TFloat32> dw = tf.stack(dWeights, Stack.axis(1L));
    if (highway == null) {
      return new Gradient(du, Optional.empty(), dw);
    }
    Operand<TFloat32> dKept = tf.math.sub(dv, dm);
    return new Gradient(
        tf.concat(List.of(du, tf.math.mul(dKept, tape.of(highway.change()))), tf.constant(1)),
        Optional.of(tf.math.mul(dKept, loop.invariant(weights.sum))),
        tf.math.add(dw, tf.expandDims(innerProducts(tf, dKept, tape.of(parents)), tf.constant(1))));
  }

  /** The inner product of each pair of matrices, [k]. */
  static Operand<TFloat32> innerProducts(Ops tf, Operand<TFloat32> left, Operand<TFloat32> right) {
    return tf.reduceSum(tf.math.mul(left, right), tf.array(1, 2));
  }
}
