package org.actornas.languagemodel.dropout;

/**
 * Regularization settings for training.
 *
 * @param maxHiddenNorm the maximum L2 norm of each row of the hidden state; infinity for no limit.
 *     The limit also applies in evaluation
 * @param maxGradientNorm the maximum global norm of the gradient
 * @param windowDropout the share of the streams of a minibatch that have no earlier text to copy
 *     from
 */
public record Regularization(
    Dropouts dropouts,
    Penalties penalties,
    float maxHiddenNorm,
    float maxGradientNorm,
    float windowDropout) {
  public Regularization(
      Dropouts dropouts, Penalties penalties, float maxHiddenNorm, float maxGradientNorm) {
    this(dropouts, penalties, maxHiddenNorm, maxGradientNorm, 0);
  }

  /** No dropout and no penalties. */
  public static Regularization none(float maxHiddenNorm, float maxGradientNorm) {
    return new Regularization(Dropouts.NONE, Penalties.NONE, maxHiddenNorm, maxGradientNorm);
  }
}
