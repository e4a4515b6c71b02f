package org.actornas.languagemodel.model;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.Regularization;

/**
 * The sizes of the shared model and of its training minibatches.
 *
 * @param batch B, the number of parallel streams in a training minibatch
 * @param steps T, the maximum number of time steps in a training minibatch. Backpropagation is
 *     truncated at this length
 */
public record ModelSettings(
    WeightsShape shape,
    int batch,
    int steps,
    Regularization regularization,
    SharedOptimizer optimizer) {
  /** A model that is trained by SGD. */
  public ModelSettings(WeightsShape shape, int batch, int steps, Regularization regularization) {
    this(shape, batch, steps, regularization, SharedOptimizer.SGD);
  }
}
