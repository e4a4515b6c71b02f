package org.actornas.languagemodel.optimizer;

import java.util.ArrayList;
import java.util.List;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.SwitchCond;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * Stochastic gradient descent with clipping: {@code w -= lr min(1, r / |g|) g}. Here lr is the
 * learning rate and r is the maximum gradient norm. The gradient g includes the weight decay {@code
 * l2 w}. Its norm |g| is taken over all registered weights. A variable with moments follows {@link
 * AdamW} or {@link LazyAdam} instead, with the same clipped gradient.
 */
public final class Optimizer {
  private final Ops tf;
  private final float l2;
  private final List<Operand<TFloat32>> gradients = new ArrayList<>();
  private final List<Update> updates = new ArrayList<>();

  /** Builds the operation that updates a variable. Both arguments are scalars. */
  private interface Update {
    Op of(Operand<TFloat32> rate, Operand<TFloat32> clip);
  }

  public Optimizer(Ops tf, float l2) {
    this.tf = tf;
    this.l2 = l2;
  }

  /** Registers a whole variable for updates. */
  public void add(Variable variable, Operand<TFloat32> gradient) {
    Operand<TFloat32> g = decayed(gradient, variable.value());
    gradients.add(g);
    updates.add(
        (rate, clip) ->
            tf.train.resourceApplyGradientDescent(variable.handle(), tf.math.mul(rate, clip), g));
  }

  /** Registers a whole variable for updates by AdamW. */
  public void add(Variable variable, Operand<TFloat32> gradient, AdamW rule) {
    Operand<TFloat32> g = decayed(gradient, variable.value());
    gradients.add(g);
    updates.add((rate, clip) -> rule.update(tf, variable, tf.math.mul(g, clip), rate));
  }

  /** Registers a whole variable for updates by Adam. */
  public void add(Variable variable, Operand<TFloat32> gradient, LazyAdam rule) {
    Operand<TFloat32> g = decayed(gradient, variable.value());
    gradients.add(g);
    updates.add((rate, clip) -> rule.update(tf, variable, tf.math.mul(g, clip), rate));
  }

  /** Registers one slice of a variable for updates by Adam. */
  public void add(
      Operand<? extends TType> handle,
      Operand<TInt32> id,
      Operand<TFloat32> values,
      Operand<TFloat32> gradient,
      LazyAdam rule) {
    Operand<TFloat32> g = decayed(gradient, values);
    gradients.add(g);
    updates.add((rate, clip) -> rule.update(tf, handle, id, tf.math.mul(g, clip), rate));
  }

  /**
   * Registers one slice of a variable for updates.
   *
   * @param id the index of the slice, a scalar
   * @param values the current weights in the slice
   * @param gradient the gradient of these weights
   */
  public void add(
      Operand<? extends TType> handle,
      Operand<TInt32> id,
      Operand<TFloat32> values,
      Operand<TFloat32> gradient) {
    Operand<TFloat32> g = decayed(gradient, values);
    gradients.add(g);
    updates.add(
        (rate, clip) -> tf.resourceScatterSub(handle, id, tf.math.mul(g, tf.math.mul(rate, clip))));
  }

  /** Adds weight decay to a gradient: {@code g + l2 w}. */
  private Operand<TFloat32> decayed(Operand<TFloat32> gradient, Operand<TFloat32> values) {
    if (l2 == 0) {
      return gradient;
    }
    // Without the dependency, this product would run first and take memory during the whole step.
    Ops afterGradient = tf.withControlDependencies(gradient);
    return tf.math.add(gradient, afterGradient.math.mul(values, tf.constant(l2)));
  }

  /**
   * The operations of one update.
   *
   * @param norm the gradient's norm before clipping, a scalar
   * @param applied whether the weights change, a scalar
   * @param updates the operations that update the weights
   * @param gradients the gradient of each variable. A run may feed others in their place
   */
  public record Step(
      Operand<TFloat32> norm,
      Operand<TBool> applied,
      List<Op> updates,
      List<Operand<TFloat32>> gradients) {}

  /**
   * Builds an update step, which changes the weights only if the loss and the gradient's norm are
   * finite.
   *
   * @param maxNorm the maximum gradient norm r
   * @param learningRate the learning rate lr, a scalar
   */
  public Step step(float maxNorm, Operand<TFloat32> loss, Operand<TFloat32> learningRate) {
    Operand<TFloat32> norm = norm();
    Operand<TBool> finite = tf.math.logicalAnd(tf.math.isFinite(loss), tf.math.isFinite(norm));
    // If the norm is zero, the division gives infinity and the clipping factor is 1.
    Operand<TFloat32> clip =
        tf.math.minimum(tf.constant(1f), tf.math.div(tf.constant(maxNorm), norm));
    // All updates depend on the switch's true branch, so a non-finite step skips them.
    SwitchCond<TFloat32> rate = tf.switchCond(learningRate, finite);
    return new Step(
        norm,
        finite,
        updates.stream().map(update -> update.of(rate.outputTrue(), clip)).toList(),
        List.copyOf(gradients));
  }

  /** Returns the global L2 norm of all gradients. */
  private Operand<TFloat32> norm() {
    List<Operand<TFloat32>> halfSquares = new ArrayList<>();
    gradients.forEach(gradient -> halfSquares.add(tf.nn.l2Loss(gradient)));
    return tf.math.sqrt(tf.math.mul(tf.constant(2f), tf.math.addN(halfSquares)));
  }
}
