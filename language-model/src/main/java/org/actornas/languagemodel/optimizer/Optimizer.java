package org.actornas.languagemodel.optimizer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.tensorflow.UpdateGuard;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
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
  private final boolean isCompiled;
  private final float l2;
  private final List<Operand<TFloat32>> gradients = new ArrayList<>();
  private final List<Update> updates = new ArrayList<>();

  /** Builds the operation that updates a variable. The factor clip is a scalar. */
  private interface Update {
    Op of(Operand<TFloat32> g, Operand<TFloat32> clip, UpdateGuard guard);
  }

  public Optimizer(GraphScope scope, float l2) {
    this.tf = scope.tf();
    this.isCompiled = scope.isCompiled();
    this.l2 = l2;
  }

  /** Registers a whole variable for updates. */
  public void add(Variable variable, Operand<TFloat32> gradient) {
    register(
        decayed(gradient, variable.value()),
        (g, clip, guard) ->
            tf.train.resourceApplyGradientDescent(
                variable.handle(), tf.math.mul(guard.rate(), clip), g));
  }

  /** Registers a whole variable for updates by AdamW. */
  public void add(Variable variable, Operand<TFloat32> gradient, AdamW rule) {
    register(
        decayed(gradient, variable.value()),
        (g, clip, guard) -> rule.update(tf, variable, tf.math.mul(g, clip), guard));
  }

  /** Registers a whole variable for updates by Adam. */
  public void add(Variable variable, Operand<TFloat32> gradient, LazyAdam rule) {
    register(
        decayed(gradient, variable.value()),
        (g, clip, guard) -> rule.update(tf, variable, tf.math.mul(g, clip), guard));
  }

  /**
   * Some weights of a variable, and their gradient.
   *
   * @param id the index of the slice, a scalar; or the indices of several
   */
  public record Slice(Operand<TInt32> id, Operand<TFloat32> values, Operand<TFloat32> gradient) {}

  /**
   * Registers slices of a variable for updates.
   *
   * @param rule empty for SGD
   */
  public void add(Operand<? extends TType> handle, List<Slice> slices, Optional<LazyAdam> rule) {
    // With several updates of one variable, XLA would copy all of it.
    for (Slice slice : isCompiled ? List.of(stacked(slices)) : slices) {
      register(
          decayed(slice.gradient(), slice.values()),
          (g, clip, guard) ->
              rule.isPresent()
                  ? rule.get().update(tf, handle, slice.id(), tf.math.mul(g, clip), guard)
                  : tf.resourceScatterSub(
                      handle, slice.id(), tf.math.mul(g, tf.math.mul(guard.rate(), clip))));
    }
  }

  private Slice stacked(List<Slice> slices) {
    return new Slice(
        tf.stack(slices.stream().map(Slice::id).toList()),
        tf.stack(slices.stream().map(Slice::values).toList()),
        tf.stack(slices.stream().map(Slice::gradient).toList()));
  }

  private void register(Operand<TFloat32> gradient, Update update) {
    gradients.add(gradient);
    updates.add(update);
  }

  /** Returns the gradient of each registered variable, with its weight decay. */
  public List<Operand<TFloat32>> gradients() {
    return List.copyOf(gradients);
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
   */
  public record Step(Operand<TFloat32> norm, Operand<TBool> applied, List<Op> updates) {}

  /**
   * Builds an update step, which changes the weights only if the loss and the gradient's norm are
   * finite.
   *
   * @param given the {@link #gradients}, or others in their place
   * @param maxNorm the maximum gradient norm r
   * @param learningRate the learning rate lr, a scalar
   */
  public Step step(
      List<Operand<TFloat32>> given,
      float maxNorm,
      Operand<TFloat32> loss,
      Operand<TFloat32> learningRate) {
    Operand<TFloat32> norm = norm(given);
    Operand<TBool> finite = tf.math.logicalAnd(tf.math.isFinite(loss), tf.math.isFinite(norm));
    // If the norm is zero, the division gives infinity and the clipping factor is 1.
    Operand<TFloat32> clip =
        tf.math.minimum(tf.constant(1f), tf.math.div(tf.constant(maxNorm), norm));
    UpdateGuard guard = UpdateGuard.of(tf, isCompiled, learningRate, finite);
    return new Step(
        norm,
        finite,
        IntStream.range(0, updates.size())
            .mapToObj(
                i -> updates.get(i).of(guard.guarded(given.get(i)), guard.guarded(clip), guard))
            .toList());
  }

  /** Returns the global L2 norm of all gradients. */
  private Operand<TFloat32> norm(List<Operand<TFloat32>> all) {
    List<Operand<TFloat32>> halfSquares = new ArrayList<>();
    all.forEach(gradient -> halfSquares.add(tf.nn.l2Loss(gradient)));
    return tf.math.sqrt(tf.math.mul(tf.constant(2f), tf.math.addN(halfSquares)));
  }
}
