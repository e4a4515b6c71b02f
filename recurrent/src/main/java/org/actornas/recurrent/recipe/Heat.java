package org.actornas.recurrent.recipe;

import java.util.concurrent.CancellationException;
import org.actornas.protocol.work.Work;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.recurrent.scratch.ScratchTrainer;
import org.actornas.recurrent.scratch.TrainingListener;
import org.actornas.recurrent.scratch.TrainingProgress;

/**
 * One lease of a model that trains from scratch.
 *
 * @param settings those of this model
 * @param vocabulary the number of different tokens, which is the perplexity of guessing
 */
public record Heat(
    Work.TrainFromScratch work,
    ScratchTrainer trainer,
    ScratchSettings settings,
    TrainingListener listener,
    int vocabulary) {
  /** Trains until the model has had this many minibatches. */
  public TrainingProgress trainUntil(long minibatches) {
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
