package org.actornas.languagemodel.training;

import java.util.Arrays;
import java.util.function.LongSupplier;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Streams;

/**
 * A short test of a model's averaged weights on the validation split. Averaging removes the noise
 * of a high learning rate, and the test has no dropout, so it can compare models that differ in
 * both.
 *
 * @param secondsPerToken the time of the fastest minibatch
 */
public record Preview(double perplexity, double secondsPerToken) {
  private static final int STEPS = 20;

  /** The minibatches of a preview that ranks models, and of one that only shows the progress. */
  static final int TO_RANK = 24;

  static final int TO_SHOW = 4;

  /**
   * @param state a state from the training, with at least as many streams as the text. If it has
   *     run away, the perplexity shows that
   */
  static Preview of(
      CellModel model,
      Streams text,
      int minibatches,
      float[] state,
      LongSupplier nanoTime,
      Runnable progress) {
    float[] carry = Arrays.copyOf(state, text.batch() * model.shape().sizes().state());
    double loss = 0;
    long tokens = 0;
    double seconds = Double.POSITIVE_INFINITY;

    for (int i = 0; i < Math.min(minibatches, text.minibatchCount(STEPS)); i++) {
      Minibatch minibatch = text.at(i * STEPS, STEPS);
      long began = nanoTime.getAsLong();
      MinibatchScore score = model.evaluate(CellModel.Weights.AVERAGED, minibatch, carry);
      seconds = Math.min(seconds, (nanoTime.getAsLong() - began) / 1e9 / score.tokens());
      carry = score.carry();
      loss += score.totalLoss();
      tokens += score.tokens();

      progress.run();
    }
    return new Preview(Math.exp(loss / tokens), seconds);
  }
}
