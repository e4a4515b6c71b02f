package org.actornas.languagemodel.training.lease;

import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingProgress;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.work.Work;

/**
 * One lease of a model's training.
 *
 * @param settings those of this model
 * @param vocabulary the number of different tokens, which is the perplexity of guessing
 * @param endsEarly whether to stop before the next step
 */
record TrainingLease(
    Work.TrainModel work,
    Trainer trainer,
    TrainingSettings settings,
    TrainingListener listener,
    int vocabulary,
    BooleanSupplier endsEarly) {
  /** Trains until the model has had this many minibatches, or the lease ends early. */
  TrainingProgress trainUntil(long minibatches) {
    Thread thread = Thread.currentThread();
    trainer.train(
        listener,
        () ->
            thread.isInterrupted()
                || trainer.progress().steps().taken() >= minibatches
                || endsEarly.getAsBoolean());
    if (thread.isInterrupted()) {
      throw new CancellationException("the training was interrupted");
    }
    return trainer.progress();
  }

  /** Whether the model's training has come to its end. */
  boolean isLast() {
    return work.until() == work.total()
        && (trainer.progress().steps().taken() >= work.total() || trainer.hasEnded());
  }
}
