package org.actornas.languagemodel.graph;

import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.optimizer.Optimizer;

/** The variables that hold the weights of one cell's language model. */
public interface CellVariables {

  /** Reads the weights. */
  CellWeights weights();

  /** Adds each variable and its gradient to the optimizer. */
  void addTo(Optimizer optimizer, CellWeights gradients);
}
