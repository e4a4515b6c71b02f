package org.actornas.languagemodel.dropout;

/**
 * The coefficients of the penalties in the training loss. In the formulas, h_t is the hidden state
 * and o_t is that state after output dropout. Each mean is taken over all elements.
 *
 * @param l2 the coefficient of weight decay. The penalty is {@code l2/2 sum of w^2} over all
 *     weights that a step of training uses
 * @param activation the coefficient alpha of activation regularization. The penalty is {@code alpha
 *     mean(o_t^2)}
 * @param temporalActivation the coefficient beta of temporal activation regularization. The penalty
 *     is {@code beta mean((h_t - h_{t-1})^2)} over t = 2..T
 */
public record Penalties(float l2, float activation, float temporalActivation) {
  public static final Penalties NONE = new Penalties(0, 0, 0);

  public Penalties times(float factor) {
    return new Penalties(factor * l2, factor * activation, factor * temporalActivation);
  }
}
