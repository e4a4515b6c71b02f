package org.actornas.controller.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Masks the logits of decisions that an architecture does not make, because a {@linkplain Condition
 * condition} on earlier decisions does not hold. Only the first choice remains. Its probability is
 * 1, so the decision has no entropy and no gradient.
 */
final class Conditions {
  private final Ops tf;
  private final SearchSpace space;
  private final int width;

  /** For each decision so far, [R]: 1 if the architecture makes the decision, otherwise 0. */
  private final List<Operand<TFloat32>> made = new ArrayList<>();

  Conditions(Ops tf, DecisionLayout layout) {
    this.tf = tf;
    this.space = layout.space();
    this.width = layout.width();
  }

  /**
   * Masks the next decision of R architectures.
   *
   * @param earlier the values of all earlier decisions, each [R]
   * @param logits the logits of the next decision, [R, C]
   */
  Operand<TFloat32> mask(List<? extends Operand<TInt32>> earlier, Operand<TFloat32> logits) {
    int step = made.size();
    List<Condition> conditions = space.decisions().get(step).conditions();
    Operand<TFloat32> isMade = tf.constant(1f);
    for (Condition condition : conditions) {
      isMade = tf.math.mul(isMade, holds(condition, earlier.get(condition.step())));
    }
    made.add(isMade);
    if (conditions.isEmpty()) {
      return logits;
    }
    Operand<TFloat32> isNotMade =
        tf.expandDims(tf.math.sub(tf.constant(1f), isMade), tf.constant(1)); // [R, 1]
    return tf.math.add(logits, tf.math.mul(isNotMade, onlyFirst()));
  }

  private Operand<TFloat32> holds(Condition condition, Operand<TInt32> values) {
    float[] allowed = new float[space.choices(condition.step())];
    Set<Integer> wanted = condition.values();
    for (int value = 0; value < allowed.length; value++) {
      allowed[value] = wanted.contains(value) ? 1 : 0;
    }
    return tf.math.mul(
        made.get(condition.step()), tf.gather(tf.constant(allowed), values, tf.constant(0)));
  }

  /** Returns the mask that leaves only the first choice, [1, C]. */
  private Operand<TFloat32> onlyFirst() {
    float[][] mask = new float[1][width];
    for (int value = 1; value < width; value++) {
      mask[0][value] = DecisionLayout.MASKED;
    }
    return tf.constant(mask);
  }
}
