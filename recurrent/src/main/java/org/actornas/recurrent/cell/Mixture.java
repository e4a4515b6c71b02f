package org.actornas.recurrent.cell;

import java.util.Map;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A layer that mixes the model's own prediction with other probabilities of the next token. */
interface Mixture {
  /**
   * Mixes the probabilities of all tokens.
   *
   * @param own the logarithms of the prediction so far, [B, T, V]
   * @return the logarithms of the mixture, [B, T, V]
   */
  Operand<TFloat32> logProbabilities(Operand<TFloat32> own, int vocabulary);

  /**
   * Mixes the probabilities of the targets.
   *
   * @param own the logarithms of their probabilities so far, [T*B]
   */
  Targets ofTargets(Operand<TFloat32> own);

  /** The probabilities of the targets under a mixture. */
  interface Targets {
    /** Returns their logarithms, [T*B]. */
    Operand<TFloat32> logLikelihoods();

    /** Returns the sum of the losses, a scalar. */
    Operand<TFloat32> total();

    /**
     * Backpropagates through the mixture.
     *
     * @param factor a factor on each target's loss: a scalar, or [T*B, 1]
     */
    Gradients gradients(Operand<TFloat32> factor);
  }

  /**
   * The gradients of a mixture.
   *
   * @param ownShare the factor on each target's gradient in the prediction so far, [T*B, 1]
   * @param outputs the gradient of o, [T*B, H]
   */
  record Gradients(
      Operand<TFloat32> ownShare,
      Operand<TFloat32> outputs,
      Map<String, Operand<TFloat32>> weights) {}
}
