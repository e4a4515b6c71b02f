package org.actornas.controller.policy;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;

/**
 * L_Sup: the loss of reconstructing M remembered architectures, in nats per decision. Each form is
 * a mean over architectures and decisions. A decision with one choice has a loss of 0.
 *
 * @param tf builds the loss
 * @param weights [R] 1/M for a remembered row, 0 for any other row. If M is 0, the loss is 0
 */
record ReconstructionLoss(Ops tf, Operand<TFloat32> weights) {

  /**
   * Computes the mean negative log-likelihood {@code -(1/MS) sum_m sum_s log p(a_ms)}. S is D for
   * the policy's distributions, and D-1 for those of the {@link AutoencodeDecoder}.
   *
   * @param distributions [S, R, C]
   * @param oneHot the decisions, [S, R, C]
   */
  Operand<TFloat32> negativeLogLikelihood(
      Distributions distributions, Operand<TFloat32> oneHot, int steps) {
    return mean(tf.math.neg(distributions.logProbabilitiesOf(oneHot)), steps);
  }

  /**
   * Computes the loss as the published code of Adam &amp; Lorraine does (georgeadam/menas, {@code
   * SupervisedController}). That code passes probabilities p to a cross-entropy that expects
   * logits. The loss of a decision a is then {@code log(sum_v exp(p_v)) - p_a}. That code also
   * omits the first decision, so the mean is over M(D-1) decisions.
   *
   * <p>Because p is at most 1, the loss of a decision with C choices cannot fall below {@code log(e
   * + C - 1) - 1}, and its gradient is weak. Teacher forcing starts from the zero state with the
   * first decision as input, as in their code; see {@link PolicyTrainingGraph}. Unlike this class,
   * their code uses different embedding rows for this loss and for sampling.
   *
   * @param policy [D, R, C]
   * @param oneHot the decisions, [D, R, C]
   * @param mask [D, 1, C], the mask of the logits
   */
  Operand<TFloat32> softmaxCrossEntropy(
      Distributions policy, Operand<TFloat32> oneHot, Operand<TFloat32> mask, int steps) {
    Distributions ofProbabilities = Distributions.of(tf, tf.math.add(policy.probabilities(), mask));
    Operand<TFloat32> losses = tf.math.neg(ofProbabilities.logProbabilitiesOf(oneHot)); // [D, R]
    Operand<TFloat32> withoutFirst =
        tf.slice(losses, tf.constant(new int[] {1, 0}), tf.constant(new int[] {-1, -1}));
    return mean(withoutFirst, steps - 1);
  }

  /**
   * Computes the weighted mean {@code (1/S) sum_r w_r sum_s l_sr}.
   *
   * @param losses [S, R]
   */
  private Operand<TFloat32> mean(Operand<TFloat32> losses, int steps) {
    Operand<TFloat32> sum =
        tf.reduceSum(
            tf.math.mul(losses, weights), tf.constant(new int[] {0, 1}), ReduceSum.keepDims(false));
    return tf.math.mul(sum, tf.constant(1f / steps));
  }
}
