package org.actornas.languagemodel.graph;

/**
 * The score of a cell on a minibatch.
 *
 * @param totalLoss the sum of the negative log-likelihoods of the targets, in nats; non-finite if
 *     the weights or the state are non-finite
 * @param tokens the number of targets that were scored
 * @param carry the hidden state to pass to the next minibatch, [B, H] row-major
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
public record MinibatchScore(double totalLoss, long tokens, float[] carry) {

  /** Returns exp(mean loss). */
  public double perplexity() {
    return Math.exp(totalLoss / tokens);
  }
}
