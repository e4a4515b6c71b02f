package org.actornas.recurrent.cell;

/**
 * Regularization settings for training.
 *
 * @param maxHiddenNorm the maximum L2 norm of each row of the hidden state; infinity for no limit.
 *     The limit also applies in evaluation
 * @param maxGradientNorm the maximum global norm of the gradient
 */
public record Regularization(
    Dropouts dropouts, Penalties penalties, float maxHiddenNorm, float maxGradientNorm) {
  /** No dropout and no penalties. */
  public static Regularization none(float maxHiddenNorm, float maxGradientNorm) {
    return new Regularization(Dropouts.NONE, Penalties.NONE, maxHiddenNorm, maxGradientNorm);
  }
}
