package org.actornas.worker.cell;

/**
 * The coefficients of the penalties in the training loss. Here o_t is h_t after output dropout, and
 * means are over all elements.
 *
 * @param l2 weight decay: {@code l2/2 sum of w^2} over all weights that a step of training uses
 * @param activation alpha of activation regularization: {@code alpha mean(o_t^2)}
 * @param temporalActivation beta of temporal activation regularization: {@code beta mean((h_t -
 *     h_{t-1})^2)} over t = 2..T
 */
public record Penalties(float l2, float activation, float temporalActivation) {
  public static final Penalties NONE = new Penalties(0, 0, 0);
}
