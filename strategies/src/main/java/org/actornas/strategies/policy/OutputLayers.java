package org.actornas.strategies.policy;

import java.util.Arrays;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The output layers of the policy, one for each decision. Layer t turns the hidden state h_t into
 * the {@link Logits} of h_t W_t and b_t, plus a mask. Two variables contain the weights and the
 * biases of all layers. The mask makes the probability of padding exactly 0.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 */
final class OutputLayers {
  private final Ops tf;

  /** Gives the logits from the product and the bias, by the first of the decisions. */
  private final IntFunction<BinaryOperator<Operand<TFloat32>>> form;

  private final Operand<TFloat32> weights; // [S, H, C]
  private final Operand<TFloat32> bias; // [S, 1, C]
  private final Operand<TFloat32> mask; // [S, 1, C]
  private final int steps;

  private OutputLayers(
      Ops tf,
      DecisionLayout layout,
      IntFunction<BinaryOperator<Operand<TFloat32>>> form,
      Variable weights,
      Variable bias) {
    this.tf = tf;
    this.form = form;
    this.weights = weights.value();
    this.bias = bias.value();
    this.steps = Math.toIntExact(weights.shape().get(0));
    this.mask =
        tf.reshape(
            tf.constant(Arrays.copyOf(layout.mask(), steps * layout.width())),
            tf.constant(new int[] {steps, 1, layout.width()}));
  }

  /**
   * Creates the layers of the first S decisions.
   *
   * @param weights the matrices W_t, [S, H, C]
   * @param bias the vectors b_t, [S, 1, C]
   */
  OutputLayers(
      Ops tf, DecisionLayout layout, PolicySettings settings, Variable weights, Variable bias) {
    this(
        tf,
        layout,
        first -> (product, own) -> Logits.of(layout, settings.logits()).of(tf, first, product, own),
        weights,
        bias);
  }

  /** Creates layers with the plain logits {@code z_t = h_t W_t + b_t + mask_t}. */
  static OutputLayers plain(Ops tf, DecisionLayout layout, Variable weights, Variable bias) {
    return new OutputLayers(tf, layout, first -> tf.math::add, weights, bias);
  }

  /**
   * The mask that is added to the logits, [S, 1, C]: 0 for a choice, {@link DecisionLayout#MASKED}
   * for padding.
   */
  Operand<TFloat32> mask() {
    return mask;
  }

  /**
   * Computes the masked logits of all S decisions, [S, R, C], from the hidden states, [S, R, H].
   */
  Operand<TFloat32> logits(Operand<TFloat32> hidden) {
    Operand<TFloat32> product = tf.train.batchMatMul(hidden, weights, TFloat32.class);
    return masked(0, product, bias, mask);
  }

  /** Returns a separate layer for each decision, for sampling. */
  List<Layer> each() {
    List<Output<TFloat32>> weightsOf = tf.unstack(weights, (long) steps).output();
    List<Output<TFloat32>> biasOf = tf.unstack(bias, (long) steps).output();
    List<Output<TFloat32>> maskOf = tf.unstack(mask, (long) steps).output();
    return IntStream.range(0, steps)
        .mapToObj(step -> new Layer(step, weightsOf.get(step), biasOf.get(step), maskOf.get(step)))
        .toList();
  }

  /** The layer of one decision, with weights [H, C], bias [1, C] and mask [1, C]. */
  final class Layer {
    private final int step;
    private final Operand<TFloat32> weights;
    private final Operand<TFloat32> bias;
    private final Operand<TFloat32> mask;

    private Layer(
        int step, Operand<TFloat32> weights, Operand<TFloat32> bias, Operand<TFloat32> mask) {
      this.step = step;
      this.weights = weights;
      this.bias = bias;
      this.mask = mask;
    }

    /** Computes the masked logits, [R, C], from the hidden states, [R, H]. */
    Operand<TFloat32> logits(Operand<TFloat32> hidden) {
      return masked(step, tf.linalg.matMul(hidden, weights), bias, mask);
    }
  }

  private Operand<TFloat32> masked(
      int first, Operand<TFloat32> product, Operand<TFloat32> bias, Operand<TFloat32> mask) {
    return tf.math.add(form.apply(first).apply(product, bias), mask);
  }
}
