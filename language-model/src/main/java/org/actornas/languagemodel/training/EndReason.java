package org.actornas.languagemodel.training;

import org.actornas.protocol.log.Labelled;

/** The reason why a training run ended. */
public enum EndReason implements Labelled {
  /** All epochs are done. */
  MAX_EPOCHS,
  /** The validation perplexity has not improved for {@code patience} epochs. */
  NO_GAIN,
  /** The time budget is spent. */
  TIME_BUDGET,
  /** The finals of a search have spent their budget. */
  FINALS_BUDGET,
  /** The user stopped the training; it can be resumed. */
  STOPPED
}
