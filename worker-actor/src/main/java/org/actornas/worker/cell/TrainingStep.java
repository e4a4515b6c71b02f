package org.actornas.worker.cell;

/**
 * The result of one step of training.
 *
 * @param loss mean over the tokens of the minibatch, in nats, with dropout and with the weights
 *     before the step
 * @param gradientNorm global norm of the gradient before it was clipped, weight decay included
 * @param applied whether the weights have changed; false if the loss or the norm was not finite
 * @param carry h_T, the hidden state for the next minibatch, [B, H] row-major; zeros if the weights
 *     have not changed
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
public record TrainingStep(float loss, float gradientNorm, boolean applied, float[] carry) {}
