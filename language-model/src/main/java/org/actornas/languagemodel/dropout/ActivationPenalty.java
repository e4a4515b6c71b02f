package org.actornas.languagemodel.dropout;

import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The gradients of activation regularization and temporal activation regularization (Merity et al.,
 * "Revisiting Activation Regularization for Language RNNs").
 */
public record ActivationPenalty(Ops tf, Penalties penalties) {

  /**
   * Adds the gradient of activation regularization to {@code dOutputs}. The added term is {@code 2
   * alpha / (T B H) o}, where alpha is {@link Penalties#activation}.
   *
   * @param dOutputs the gradient of the outputs, [T*B, H]
   * @param outputs the hidden states after dropout, o, [T*B, H]
   */
  public Operand<TFloat32> addToOutputs(Operand<TFloat32> dOutputs, Operand<TFloat32> outputs) {
    if (penalties.activation() == 0) {
      return dOutputs;
    }
    Operand<TFloat32> factor = tf.math.div(tf.constant(2 * penalties.activation()), size(outputs));
    return tf.math.add(dOutputs, tf.math.mul(outputs, factor));
  }

  /**
   * Adds the gradient of temporal activation regularization to {@code dStates}. The added term is
   * {@code 2 beta / ((T-1) B H) (d_t - d_{t+1})}, where beta is {@link
   * Penalties#temporalActivation}. The change of the state in step t is {@code d_t = h_t -
   * h_{t-1}}, for t = 2..T. The boundary values {@code d_1} and {@code d_{T+1}} are zero.
   *
   * @param dStates the gradient of h_1 to h_T, [T, B, H]
   * @param states the hidden states h_1 to h_T, [T, B, H]
   */
  public Operand<TFloat32> addToStates(Operand<TFloat32> dStates, Operand<TFloat32> states) {
    if (penalties.temporalActivation() == 0) {
      return dStates;
    }
    Operand<TInt32> first = tf.constant(new int[] {0});
    // Unstack runs on the host. With Gather, the step would wait for a GPU to return the number.
    Operand<TInt32> steps = tf.unstack(tf.shape(states), 3L).output().get(0);
    Operand<TInt32> later = tf.range(tf.constant(1), steps, tf.constant(1)); // none if T = 1
    Operand<TInt32> earlier = tf.range(tf.constant(0), tf.size(later), tf.constant(1));
    Operand<TFloat32> changes =
        tf.math.sub(
            tf.gather(states, later, tf.constant(0)), tf.gather(states, earlier, tf.constant(0)));
    Operand<TFloat32> factor =
        tf.math.div(
            tf.constant(2 * penalties.temporalActivation()),
            tf.math.maximum(size(changes), tf.constant(1f)));
    Operand<TFloat32> scaled = tf.math.mul(changes, factor); // [T-1, B, H]
    Operand<TFloat32> zero = tf.zerosLike(tf.gather(states, first, tf.constant(0))); // [1, B, H]
    return tf.math.add(
        dStates,
        tf.math.sub(
            tf.concat(List.of(zero, scaled), tf.constant(0)),
            tf.concat(List.of(scaled, zero), tf.constant(0))));
  }

  private Operand<TFloat32> size(Operand<TFloat32> values) {
    return tf.dtypes.cast(tf.size(values), TFloat32.class);
  }
}
