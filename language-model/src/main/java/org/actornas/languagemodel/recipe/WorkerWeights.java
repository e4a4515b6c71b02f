package org.actornas.languagemodel.recipe;

import org.actornas.languagemodel.model.SharedNetwork;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.protocol.work.Work;

/**
 * A worker's copy of the shared weights, and what a model that trains on the worker takes from
 * them.
 */
public interface WorkerWeights {
  SharedNetwork network();

  /**
   * Prepares a lease, once any saved state is loaded. Otherwise a model begins with random weights.
   */
  default void prepare(Trainer trainer, Work.TrainModel work) {}

  /** How many models come back in every lease, so that their graphs should stay open. */
  default int lastingModels() {
    return 0;
  }
}
