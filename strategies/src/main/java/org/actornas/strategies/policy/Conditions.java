package org.actornas.strategies.policy;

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
 * Masks the logits of inactive decisions. A decision is inactive if any of its {@linkplain
 * Condition conditions} is false. The mask leaves only the first choice. Its probability is 1, so
 * the decision has no entropy and no gradient.
 */
final class Conditions {
  private final Ops tf;
  private final SearchSpace space;
  private final int width;

  /**
   * Whether each decision so far is active (1) or inactive (0). Each tensor has one element per
   * architecture.
   */
  private final List<Operand<TFloat32>> active = new ArrayList<>();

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
    int step = active.size();
    List<Condition> conditions = space.decisions().get(step).conditions();
    Operand<TFloat32> isActive = tf.constant(1f);
    for (Condition condition : conditions) {
      isActive = tf.math.mul(isActive, holds(condition, earlier.get(condition.step())));
    }
    active.add(isActive);
    if (conditions.isEmpty()) {
      return logits;
    }
    Operand<TFloat32> isInactive =
        tf.expandDims(tf.math.sub(tf.constant(1f), isActive), tf.constant(1)); // [R, 1]
    return tf.math.add(logits, tf.math.mul(isInactive, onlyFirst()));
  }

  private Operand<TFloat32> holds(Condition condition, Operand<TInt32> values) {
    float[] allowed = new float[space.choices(condition.step())];
    Set<Integer> wanted = condition.values();
    for (int value = 0; value < allowed.length; value++) {
      allowed[value] = wanted.contains(value) ? 1 : 0;
    }
    return tf.math.mul(
        active.get(condition.step()), tf.gather(tf.constant(allowed), values, tf.constant(0)));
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
