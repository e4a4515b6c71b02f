package org.actornas.languagemodel.cell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.scan.TimeStep;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Wires a fed cell in a compiled loop. Each node computes all its choices and selects one, which
 * XLA fuses into one kernel. A product with 0 would not do, because an unused node may be infinite.
 *
 * <p>Each choice is a scalar, or has a value for each stream, [B].
 *
 * @param activations the index of each node's activation
 * @param parents the parents of nodes 1 to N-1
 * @param shares the share of each node in the cell's output
 */
record SelectedNodes(
    Ops tf,
    List<Output<TInt32>> activations,
    List<Output<TInt32>> parents,
    List<Output<TFloat32>> shares) {

  /** Takes the choices of N nodes from tensors outside a loop, which have a row for each node. */
  static SelectedNodes in(
      TimeStep loop,
      int nodes,
      Operand<TInt32> activations,
      Operand<TInt32> parents,
      Operand<TFloat32> shares) {
    Ops tf = loop.tf();
    return new SelectedNodes(
        tf,
        tf.unstack(loop.invariant(activations), (long) nodes).output(),
        nodes == 1 ? List.of() : tf.unstack(loop.invariant(parents), nodes - 1L).output(),
        tf.unstack(loop.invariant(shares), (long) nodes).output());
  }

  /** Returns the option with an index. */
  private Operand<TFloat32> selected(Operand<TInt32> index, List<Operand<TFloat32>> options) {
    Operand<TFloat32> chosen = options.getFirst();
    for (int i = 1; i < options.size(); i++) {
      chosen = tf.select(tf.math.equal(index, tf.constant(i)), options.get(i), chosen);
    }
    return chosen;
  }

  private Operand<TFloat32> ofActivation(
      int node, Function<Activation, Operand<TFloat32>> function) {
    return selected(
        activations.get(node), Arrays.stream(Activation.values()).map(function).toList());
  }

  private Operand<TFloat32> orZero(Operand<TBool> counts, Operand<TFloat32> value) {
    return tf.select(counts, value, tf.constant(0f));
  }

  Wiring.Values values() {
    List<Operand<TFloat32>> values = new ArrayList<>();
    return new Wiring.Values() {
      @Override
      public Operand<TFloat32> activated(int node, Operand<TFloat32> u) {
        return ofActivation(node, activation -> Activations.apply(tf, activation, u));
      }

      @Override
      public void add(int node, Operand<TFloat32> value) {
        values.add(value); // the nodes are computed in ascending order
      }

      @Override
      public Operand<TFloat32> parent(int group) {
        return selected(parents.get(group - 1), values);
      }

      @Override
      public Operand<TFloat32> mean() {
        return IntStream.range(0, values.size())
            .mapToObj(
                node ->
                    orZero(
                        tf.math.greater(shares.get(node), tf.constant(0f)),
                        tf.math.mul(values.get(node), shares.get(node))))
            .reduce(tf.math::add)
            .orElseThrow();
      }
    };
  }

  Wiring.Gradients gradients(Operand<TFloat32> dMean) {
    SortedMap<Integer, Operand<TFloat32>> dParents = new TreeMap<>(); // by child
    return new Wiring.Gradients() {
      @Override
      public Operand<TFloat32> activation(int node, Operand<TFloat32> y, Operand<TFloat32> dy) {
        return ofActivation(node, activation -> Activations.gradient(tf, activation, y, dy));
      }

      @Override
      public Operand<TFloat32> value(int node) {
        Operand<TFloat32> sum = tf.math.mul(dMean, shares.get(node));
        for (Map.Entry<Integer, Operand<TFloat32>> child : dParents.reversed().entrySet()) {
          Operand<TBool> reads = tf.math.equal(parents.get(child.getKey() - 1), tf.constant(node));
          sum = tf.math.add(sum, orZero(reads, child.getValue()));
        }
        return sum;
      }

      @Override
      public void addToParent(
          int group, Operand<TFloat32> through, List<Operand<TFloat32>> viaHighway) {
        dParents.put(group, viaHighway.stream().reduce(through, tf.math::add));
      }
    };
  }
}
