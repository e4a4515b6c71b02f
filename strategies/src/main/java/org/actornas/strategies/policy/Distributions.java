package org.actornas.strategies.policy;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceMax;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The softmax distributions for a batch of R architectures with S decisions each. Each distribution
 * is over C choices.
 *
 * @param logProbabilities the log probability of each choice, [S, R, C]
 * @param probabilities the probability of each choice, [S, R, C]. It is exactly 0 for a masked
 *     choice
 */
record Distributions(Ops tf, Operand<TFloat32> logProbabilities, Operand<TFloat32> probabilities) {

  /** Computes the distributions from masked logits, [S, R, C]. */
  static Distributions of(Ops tf, Operand<TFloat32> logits) {
    // Reshape to a matrix: for other ranks, TensorFlow's C++ gradient of LogSoftmax is wrong.
    Operand<TInt32> shape = tf.shape(logits);
    Operand<TInt32> matrix = tf.constant(new int[] {-1, Math.toIntExact(logits.shape().get(2))});
    Operand<TFloat32> logProbabilities =
        tf.reshape(tf.nn.logSoftmax(tf.reshape(logits, matrix)), shape);
    return new Distributions(tf, logProbabilities, tf.math.exp(logProbabilities));
  }

  /**
   * The entropy of each distribution in nats, [S, R]. A masked choice contributes nothing, because
   * its term {@code p log p} is 0 * -1e9 = 0.
   */
  Operand<TFloat32> entropies() {
    return tf.math.neg(overChoices(tf.math.mul(probabilities, logProbabilities)));
  }

  /** The largest probability of each distribution, [S, R]. */
  Operand<TFloat32> maxima() {
    return tf.reduceMax(probabilities, tf.constant(2), ReduceMax.keepDims(false));
  }

  /** The log probabilities of given decisions, [S, R]. */
  Operand<TFloat32> logProbabilitiesOf(Operand<TFloat32> oneHot) {
    return overChoices(tf.math.mul(logProbabilities, oneHot));
  }

  /** Encodes decisions [S, R] as one-hot rows [S, R, C]. */
  static Operand<TFloat32> oneHot(Ops tf, Operand<TInt32> decisions, int width) {
    return tf.oneHot(decisions, tf.constant(width), tf.constant(1f), tf.constant(0f));
  }

  private Operand<TFloat32> overChoices(Operand<TFloat32> values) {
    return tf.reduceSum(values, tf.constant(2), ReduceSum.keepDims(false));
  }
}
