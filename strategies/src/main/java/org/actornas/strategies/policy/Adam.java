package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.UpdateGuard;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;

/**
 * One step of Adam (Kingma &amp; Ba, 2015) on all variables. If the loss or the gradient is not
 * finite, no variable changes. Adam's moments are stored as extra variables, each named after the
 * variable that it tracks.
 */
final class Adam {
  private static final float BETA_1 = 0.9f;
  private static final float BETA_2 = 0.999f;
  private static final float EPSILON = 1e-8f;

  private final Placeholder<TFloat32> numbers; // the learning rate, and the powers of both betas
  private final Operand<TFloat32> gradientNorm; // []
  private final Operand<TBool> taken; // []
  private final List<Op> steps = new ArrayList<>();

  /**
   * Adds the step to the graph.
   *
   * @param isCompiled whether XLA compiles the step
   * @param gradients the gradient of each variable that the step changes
   * @param loss a scalar. The step is taken only if the loss is finite
   */
  Adam(
      Ops tf,
      boolean isCompiled,
      Variables variables,
      Map<Variable, Operand<TFloat32>> gradients,
      Operand<TFloat32> loss) {
    this.numbers = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(3)));
    List<Output<TFloat32>> each = tf.unstack(numbers, 3L).output();
    List<Operand<TFloat32>> halfSquares = new ArrayList<>();
    gradients.values().forEach(gradient -> halfSquares.add(tf.nn.l2Loss(gradient)));
    this.gradientNorm = tf.math.sqrt(tf.math.mul(tf.constant(2f), tf.math.addN(halfSquares)));
    this.taken = tf.math.logicalAnd(tf.math.isFinite(gradientNorm), tf.math.isFinite(loss));
    UpdateGuard guard = UpdateGuard.of(tf, isCompiled, each.get(0), taken);
    for (Map.Entry<Variable, Operand<TFloat32>> gradient : gradients.entrySet()) {
      Variable variable = gradient.getKey();
      steps.add(
          tf.train.resourceApplyAdam(
              variable.handle(),
              variables
                  .add(variable.name() + PolicySnapshot.FIRST_MOMENT, variable.shape())
                  .handle(),
              variables
                  .add(variable.name() + PolicySnapshot.SECOND_MOMENT, variable.shape())
                  .handle(),
              each.get(1),
              each.get(2),
              guard.rate(),
              guard.decay(BETA_1),
              guard.decay(BETA_2),
              tf.constant(EPSILON),
              guard.guarded(gradient.getValue())));
    }
  }

  /** The norm of the gradient over all variables, as a scalar. */
  Operand<TFloat32> gradientNorm() {
    return gradientNorm;
  }

  /**
   * A scalar that is true if the loss and the gradient are finite. The step is taken only in that
   * case.
   */
  Operand<TBool> taken() {
    return taken;
  }

  /**
   * Feeds the numbers of one step.
   *
   * @param step the step number, starting at 1
   */
  Feeds feed(Feeds run, long step, float rate) {
    // StrictMath gives the same bits on every JVM
    float[] values = {
      rate,
      (float) StrictMath.pow(BETA_1, (double) step),
      (float) StrictMath.pow(BETA_2, (double) step)
    };
    return run.array(numbers, numbers.shape(), values);
  }

  /** The operations that change the variables. */
  List<Op> updates() {
    return steps;
  }
}
