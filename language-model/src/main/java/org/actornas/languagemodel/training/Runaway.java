package org.actornas.languagemodel.training;

import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Streams;

/** Finds models that a long text leads into a state from which they do not recover. */
final class Runaway {
  private static final int STEPS = 35;

  /**
   * The number of minibatches at the end of the text that the model also reads with a fresh state.
   */
  private static final int COMPARED = 3;

  /** The loss in nats per token that one stream must lose by its past. */
  private static final double HARM = 1.5;

  private Runaway() {}

  /**
   * Whether the averaged weights predict the end of a text much worse for having read all of it.
   */
  static boolean occurs(CellModel model, Streams text, Runnable progress) {
    float[] old = new float[text.batch() * model.shape().sizes().state()];
    float[] fresh = old;
    int left = text.minibatchCount(STEPS);
    double excess = 0;
    for (Minibatch minibatch : text.pass(STEPS)) {
      MinibatchScore score = model.evaluate(CellModel.Weights.AVERAGED, minibatch, old);
      old = score.carry();
      if (left-- <= COMPARED) {
        MinibatchScore anew = model.evaluate(CellModel.Weights.AVERAGED, minibatch, fresh);
        fresh = anew.carry();
        excess += score.totalLoss() - anew.totalLoss();
      }
      progress.run();
    }
    return !(excess < HARM * COMPARED * STEPS);
  }
}
