package org.actornas.worker.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.SwitchCond;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * Stochastic gradient descent with clipping: {@code w -= lr min(1, r / |g|) g}. The gradient g
 * includes the decay {@code l2 w}, and |g| is its norm over all registered weights.
 */
public final class Sgd {
  private final Ops tf;
  private final float l2;
  private final List<Operand<TFloat32>> gradients = new ArrayList<>();
  private final List<Function<Operand<TFloat32>, Op>> updates =
      new ArrayList<>(); // each builds a variable's update operation from a learning rate

  Sgd(Ops tf, float l2) {
    this.tf = tf;
    this.l2 = l2;
  }

  /** Registers a whole variable for updates. */
  public void add(Variable variable, Operand<TFloat32> gradient) {
    Operand<TFloat32> g = decayed(gradient, variable.value());
    gradients.add(g);
    updates.add(rate -> tf.train.resourceApplyGradientDescent(variable.handle(), rate, g));
  }

  /**
   * Registers slices of a variable for updates.
   *
   * @param ids the indices of the slices, [n]
   * @param values the current weights in the slices, [n, ...]
   * @param gradient the gradient of these weights, [n, ...]
   */
  public void add(
      Operand<? extends TType> handle,
      Operand<TInt32> ids,
      Operand<TFloat32> values,
      Operand<TFloat32> gradient) {
    Operand<TFloat32> g = decayed(gradient, values);
    gradients.add(g);
    updates.add(rate -> tf.resourceScatterSub(handle, ids, tf.math.mul(g, rate)));
  }

  /** {@code g + l2 w}. */
  private Operand<TFloat32> decayed(Operand<TFloat32> gradient, Operand<TFloat32> values) {
    return l2 == 0 ? gradient : tf.math.add(gradient, tf.math.mul(values, tf.constant(l2)));
  }

  /**
   * @param norm |g| before clipping, a scalar
   * @param applied whether the weights change, a scalar
   * @param updates the operations that update the weights
   */
  record Step(Operand<TFloat32> norm, Operand<TBool> applied, List<Op> updates) {}

  /**
   * Changes the weights if the loss and the norm are finite.
   *
   * @param maxNorm r
   * @param learningRate lr, a scalar
   */
  Step step(float maxNorm, Operand<TFloat32> loss, Operand<TFloat32> learningRate) {
    Operand<TFloat32> norm = norm();
    Operand<TBool> finite = tf.math.logicalAnd(tf.math.isFinite(loss), tf.math.isFinite(norm));
    // a norm of zero gives infinity, so the factor is 1
    Operand<TFloat32> clip =
        tf.math.minimum(tf.constant(1f), tf.math.div(tf.constant(maxNorm), norm));
    // If the step is dropped, TensorFlow skips the rate and therefore all updates.
    SwitchCond<TFloat32> rate = tf.switchCond(tf.math.mul(learningRate, clip), finite);
    return new Step(
        norm, finite, updates.stream().map(update -> update.apply(rate.outputTrue())).toList());
  }

  /** {@code |g| = sqrt(sum of g^2)}. */
  private Operand<TFloat32> norm() {
    List<Operand<TFloat32>> halfSquares = new ArrayList<>();
    gradients.forEach(gradient -> halfSquares.add(tf.nn.l2Loss(gradient)));
    return tf.math.sqrt(tf.math.mul(tf.constant(2f), tf.math.addN(halfSquares)));
  }
}
