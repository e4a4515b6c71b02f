package org.actornas.languagemodel.model;

import org.actornas.protocol.log.Labelled;

/** How a worker turns the gradient of the shared weights into a step. */
public enum SharedOptimizer implements Labelled {
  SGD,
  /** Each worker keeps its own moments, and no checkpoint holds them. */
  ADAM
}
