package org.actornas.languagemodel.ops;

import java.util.Map;
import java.util.Optional;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A layer that mixes the model's own prediction with other probabilities of the next token. */
public interface Mixture {
  /** The score of a source that does not exist. */
  float NEVER = -1e4f;

  float LEAST_PROBABILITY = 1e-30f;

  /**
   * Returns the logarithm of the weight of all sources, if the model's own softmax has the weight
   * 1: [T*B, 1]. The next mixture gives this one that score, so that the sources of both compete as
   * in one softmax.
   */
  default Operand<TFloat32> logMass() {
    throw new UnsupportedOperationException("this mixture must be the last one");
  }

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
     * @param dLogMass the gradient of the {@link #logMass}, if the next mixture has read it
     */
    Gradients gradients(Operand<TFloat32> factor, Optional<Operand<TFloat32>> dLogMass);
  }

  /**
   * The gradients of a mixture.
   *
   * @param ownShare the factor on each target's gradient in the prediction so far, [T*B, 1]
   * @param logMass the gradient of the previous mixture's {@link Mixture#logMass}, [T*B, 1]
   * @param outputs the gradient of o, [T*B, H]
   */
  record Gradients(
      Operand<TFloat32> ownShare,
      Optional<Operand<TFloat32>> logMass,
      Operand<TFloat32> outputs,
      Map<String, Operand<TFloat32>> weights) {}
}
