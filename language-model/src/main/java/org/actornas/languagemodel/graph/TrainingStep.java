package org.actornas.languagemodel.graph;

/**
 * The result of one step of training.
 *
 * @param loss the mean loss per token before the update, in nats, with dropout enabled
 * @param gradientNorm the global norm of the gradient before clipping. The gradient includes the
 *     weight decay
 * @param applied whether the weights have changed; false if the loss or the norm was not finite
 */
public record TrainingStep(float loss, float gradientNorm, boolean applied) {}
