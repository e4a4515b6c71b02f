package org.actornas.recurrent.training.lease;

import java.util.concurrent.CancellationException;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.training.Trainer;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.recurrent.training.TrainingProgress;
import org.actornas.recurrent.training.TrainingSettings;

/**
 * One lease of a model's training.
 *
 * @param settings those of this model
 * @param vocabulary the number of different tokens, which is the perplexity of guessing
 */
record TrainingLease(
    Work.TrainModel work,
    Trainer trainer,
    TrainingSettings settings,
    TrainingListener listener,
    int vocabulary) {
  /** Trains until the model has had this many minibatches. */
  TrainingProgress trainUntil(long minibatches) {
    Thread thread = Thread.currentThread();
    trainer.train(
        listener,
        null,
        () -> thread.isInterrupted() || trainer.progress().steps().taken() >= minibatches);
    if (thread.isInterrupted()) {
      throw new CancellationException("the training was interrupted");
    }
    return trainer.progress();
  }

  /** Whether the lease ends the model's training. */
  boolean isLast() {
    return work.until() == work.total();
  }
}
