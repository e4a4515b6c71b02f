package org.actornas.strategies.policy;

import org.actornas.runs.plan.ReconstructionForm;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;

/**
 * The reconstruction loss L_Sup for M architectures from the memory buffer, in nats per decision.
 * Each {@linkplain ReconstructionForm form} of the loss is a mean over architectures and decisions.
 * A decision with one choice has a loss of 0.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 *
 * @param tf the API that adds operations to the graph
 * @param weights the weight 1 / M of each architecture, [M]
 */
record ReconstructionLoss(Ops tf, Operand<TFloat32> weights) {

  /**
   * Computes the mean negative log-likelihood {@code -(1/MS) sum_m sum_s log p(a_ms)}. S is the
   * number of predicted decisions: D for the policy's distributions, and D-1 for those of the
   * {@link AutoencodeDecoder}.
   *
   * @param distributions the predicted distributions, [S, M, C]
   * @param oneHot the decisions, [S, M, C]
   */
  Operand<TFloat32> negativeLogLikelihood(
      Distributions distributions, Operand<TFloat32> oneHot, int steps) {
    return mean(tf.math.neg(distributions.logProbabilitiesOf(oneHot)), steps);
  }

  /**
   * Computes the loss as the published code of Adam &amp; Lorraine does (georgeadam/menas, {@code
   * SupervisedController}). That code passes probabilities p to a cross-entropy that expects
   * logits. If a is the correct choice, the loss of the decision is then {@code log(sum_v exp(p_v))
   * - p_a}. That code also omits the first decision, so the mean is over M(D-1) decisions.
   *
   * <p>Because p is at most 1, the loss of a decision with C choices cannot fall below {@code log(e
   * + C - 1) - 1}, and its gradient is weak. Teacher forcing starts from the zero state with the
   * first decision as input, as in their code; see {@link TeacherForcing#restartedHidden}. Unlike
   * this class, their code uses different embedding rows for this loss and for sampling.
   *
   * @param policy the policy's distributions, [D, M, C]
   * @param oneHot the decisions, [D, M, C]
   * @param mask the mask of the logits, [D, 1, C]
   */
  Operand<TFloat32> softmaxCrossEntropy(
      Distributions policy, Operand<TFloat32> oneHot, Operand<TFloat32> mask, int steps) {
    Distributions ofProbabilities = Distributions.of(tf, tf.math.add(policy.probabilities(), mask));
    Operand<TFloat32> losses = tf.math.neg(ofProbabilities.logProbabilitiesOf(oneHot)); // [D, M]
    Operand<TFloat32> withoutFirst =
        tf.slice(losses, tf.constant(new int[] {1, 0}), tf.constant(new int[] {-1, -1}));
    return mean(withoutFirst, steps - 1);
  }

  /**
   * Averages each row's losses over its S decisions, and returns the weighted sum of these
   * averages.
   *
   * @param losses the loss of each decision, [S, M]
   */
  private Operand<TFloat32> mean(Operand<TFloat32> losses, int steps) {
    Operand<TFloat32> sum =
        tf.reduceSum(
            tf.math.mul(losses, weights), tf.constant(new int[] {0, 1}), ReduceSum.keepDims(false));
    return tf.math.mul(sum, tf.constant(1f / steps));
  }
}
