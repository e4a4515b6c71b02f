package org.actornas.languagemodel.cell;

/** The variables that hold the weights of one cell's language model. */
public interface CellVariables {

  /** Reads the weights. */
  CellWeights weights();

  /** Adds each variable and its gradient to the optimizer. */
  void addTo(Optimizer optimizer, CellWeights gradients);
}
