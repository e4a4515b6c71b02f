package org.actornas.worker.cell;

import java.util.List;
import org.actornas.protocol.architecture.NodeForm;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The equations of a node and their gradients. A node reads the value p of its parent and {@code z
 * = p W}.
 *
 * <p>Highway: {@code [u; c] = z}, {@code v = sigmoid(c) * act(u) + (1 - sigmoid(c)) * p}. Plain:
 * {@code v = act(z)}.
 */
record NodeEquations(NodeForm form) {

  /**
   * The value of a node, and two values that its gradient needs, [B, H] each.
   *
   * @param value v
   * @param activated act(u); for a plain node this is v
   * @param gate sigmoid(c) of a highway node; null for a plain node
   */
  record Value(
      Operand<TFloat32> value, Operand<TFloat32> activated, @Nullable Operand<TFloat32> gate) {}

  /**
   * The gradient of a node's value, and the gradients that follow from it, [B, H] each.
   *
   * @param value gradient of v
   * @param z the gradients of the parts of z
   * @param past gradient of the parent's value through the highway; empty for a plain node
   */
  record Gradient(
      Operand<TFloat32> value, List<Operand<TFloat32>> z, List<Operand<TFloat32>> past) {}

  boolean isHighway() {
    return form == NodeForm.HIGHWAY;
  }

  /** The number of H-column parts of z: u and c, or u alone. */
  int parts() {
    return form.columns(1);
  }

  /**
   * Computes {@code v} as {@code p + sigmoid(c) (act(u) - p)}.
   *
   * @param z the parts of z, [B, H] each
   * @param parent p, [B, H]
   */
  Value value(
      Ops tf, Wiring.Values values, int node, List<Operand<TFloat32>> z, Operand<TFloat32> parent) {
    Operand<TFloat32> activated = values.activated(node, z.get(0));
    if (!isHighway()) {
      return new Value(activated, activated, null);
    }
    Operand<TFloat32> gate = tf.math.sigmoid(z.get(1));
    return new Value(highway(tf, activated, gate, parent), activated, gate);
  }

  /** {@code p + g (a - p)}. */
  Operand<TFloat32> highway(
      Ops tf, Operand<TFloat32> activated, Operand<TFloat32> gate, Operand<TFloat32> parent) {
    return tf.math.add(parent, tf.math.mul(gate, tf.math.sub(activated, parent)));
  }

  /**
   * Computes the gradients. Highway, with a = act(u) and g = sigmoid(c): {@code du = dv g act'(u)},
   * {@code dc = dv (a - p) g (1 - g)}, and the parent gets {@code dv (1 - g)} through the highway.
   * Plain: {@code dz = dv act'(z)}.
   *
   * @param activated a, [B, H]
   * @param gate g of a highway node, [B, H]
   * @param parent p, [B, H]
   */
  Gradient gradient(
      Ops tf,
      Wiring.Gradients gradients,
      int node,
      Operand<TFloat32> activated,
      @Nullable Operand<TFloat32> gate,
      Operand<TFloat32> parent) {
    Operand<TFloat32> dv = gradients.value(node);
    if (gate == null) {
      return new Gradient(dv, List.of(gradients.activation(node, activated, dv)), List.of());
    }
    Operand<TFloat32> dActivated = tf.math.mul(dv, gate);
    Operand<TFloat32> du = gradients.activation(node, activated, dActivated);
    Operand<TFloat32> dc =
        tf.math.sigmoidGrad(gate, tf.math.mul(dv, tf.math.sub(activated, parent)));
    return new Gradient(dv, List.of(du, dc), List.of(tf.math.sub(dv, dActivated)));
  }
}
