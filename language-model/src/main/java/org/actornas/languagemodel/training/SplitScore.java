package org.actornas.languagemodel.training;

import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Streams;

/**
 * The score of a whole split, read in S parallel streams. The hidden state is zero at the beginning
 * of the streams and is never reset. No stream copies from another one, so an exported model
 * reaches the same score. Every token is scored once, except the first token of each stream.
 *
 * @param totalLoss the sum of the losses of all targets, in nats
 * @param tokensScored the number of targets
 * @param tokensLeftOut the number of tokens left over after dividing the split into equal streams;
 *     less than S
 */
public record SplitScore(double totalLoss, long tokensScored, int tokensLeftOut) {
  /** The number of positions that are scored at once. It affects only the speed. */
  public static final int STEPS = 35;

  /** Returns exp(mean loss), or infinity if the loss is NaN. */
  public double perplexity() {
    return Double.isNaN(totalLoss) ? Double.POSITIVE_INFINITY : Math.exp(totalLoss / tokensScored);
  }

  /**
   * Scores the streams of a split.
   *
   * @param progress called after each minibatch
   */
  public static SplitScore of(
      CellModel model, CellModel.Weights weights, Streams streams, Runnable progress) {
    float[] carry = new float[streams.batch() * model.shape().sizes().state()];
    double totalLoss = 0;
    long tokens = 0;
    for (Minibatch minibatch : streams.apart().pass(STEPS)) {
      MinibatchScore evaluation = model.evaluate(weights, minibatch, carry);
      totalLoss += evaluation.totalLoss();
      tokens += evaluation.tokens();
      carry = evaluation.carry();
      progress.run();
    }
    return new SplitScore(totalLoss, tokens, streams.leftOut());
  }
}
