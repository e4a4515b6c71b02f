package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.function.UnaryOperator;
import org.actornas.languagemodel.form.NodeForm;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The equations of a node and their gradients. A node takes its parent's value p and computes the
 * pre-activation {@code z = W^T p}.
 *
 * <p>A highway node splits z into two halves, u and c. Its value is {@code v = sigmoid(c) * act(u)
 * + (1 - sigmoid(c)) * p}. A plain node's value is {@code v = act(z)}.
 */
public record NodeEquations(NodeForm form) {

  /**
   * A node's output and the values needed for backpropagation.
   *
   * @param value the node's value v, [H, B]
   */
  public record Value(Operand<TFloat32> value, Intermediates intermediates) {}

  /**
   * The values of a node that are needed for backpropagation, [H, B] each.
   *
   * @param activated the activation's output act(u), which equals v for a plain node
   * @param highway null for a plain node
   */
  record Intermediates(Operand<TFloat32> activated, @Nullable Highway highway) {
    List<Operand<TFloat32>> all() {
      return highway == null
          ? List.of(activated)
          : List.of(activated, highway.gate(), highway.change());
    }

    Intermediates map(UnaryOperator<Operand<TFloat32>> function) {
      return new Intermediates(
          function.apply(activated),
          highway == null
              ? null
              : new Highway(function.apply(highway.gate()), function.apply(highway.change())));
    }
  }

  /**
   * The intermediate values of a highway node, [H, B] each.
   *
   * @param gate the gate g = sigmoid(c)
   * @param change the amount that the node adds to its parent's value, {@code g (act(u) - p)}
   */
  public record Highway(Operand<TFloat32> gate, Operand<TFloat32> change) {}

  /**
   * The gradients with respect to a node's output and inputs, [H, B] each.
   *
   * @param value the gradient of the node's value v
   * @param z one gradient for each {@linkplain NodeEquations#parts part} of the pre-activation z
   * @param viaHighway the gradient that reaches the parent through the highway connection; empty
   *     for a plain node
   */
  record Gradient(
      Operand<TFloat32> value, List<Operand<TFloat32>> z, List<Operand<TFloat32>> viaHighway) {}

  /** The number of parts of z: two for a highway node (u and c), one for a plain node. */
  public int parts() {
    return form.columns(1);
  }

  /**
   * Computes a node's value from its pre-activation.
   *
   * @param z the {@linkplain #parts parts} of the pre-activation, [H, B] each
   * @param parent the parent's value p, [H, B]
   */
  public Value value(
      Ops tf,
      UnaryOperator<Operand<TFloat32>> activation,
      List<Operand<TFloat32>> z,
      Operand<TFloat32> parent) {
    Operand<TFloat32> activated = activation.apply(z.get(0));
    if (form != NodeForm.HIGHWAY) {
      return new Value(activated, new Intermediates(activated, null));
    }
    Operand<TFloat32> gate = tf.math.sigmoid(z.get(1));
    Operand<TFloat32> change = tf.math.mul(gate, tf.math.sub(activated, parent));
    return new Value(
        tf.math.add(parent, change), new Intermediates(activated, new Highway(gate, change)));
  }

  /**
   * Backpropagates through a node. For a highway node, let a = act(u) and g = sigmoid(c). Then
   * {@code du = dv g act'(u)} and {@code dc = dv (a - p) g (1 - g)}. The parent receives {@code dv
   * (1 - g)} through the highway connection. For a plain node, {@code dz = dv act'(z)}.
   */
  Gradient gradient(
      Ops tf,
      Wiring.Gradients gradients,
      int node,
      Operand<TFloat32> dv,
      Intermediates intermediates) {
    Operand<TFloat32> activated = intermediates.activated();
    Highway highway = intermediates.highway();

    if (highway == null) {
      return new Gradient(dv, List.of(gradients.activation(node, activated, dv)), List.of());
    }
    Operand<TFloat32> dActivated = tf.math.mul(dv, highway.gate());
    Operand<TFloat32> du = gradients.activation(node, activated, dActivated);
    Operand<TFloat32> viaHighway = tf.math.sub(dv, dActivated);
    Operand<TFloat32> dc = tf.math.mul(viaHighway, highway.change());
    return new Gradient(dv, List.of(du, dc), List.of(viaHighway));
  }
}
