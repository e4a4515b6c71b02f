package org.actornas.runs;

import java.util.Locale;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;

/** A search phase as displayed to users. */
public enum ShownPhase {
  /** Reading the corpus and building the models. */
  PREPARING("preparing"),
  /** Training the shared weights. */
  SHARED("shared weights"),
  /** Updating the policy. */
  CONTROLLER("controller"),
  /** Training the shared weights and updating the policy at the same time. */
  OVERLAPPED("weights, controller"),
  /** Sampling cells into the memory buffer. */
  MEMORY("memory buffer"),
  /** Scoring the candidates on the whole validation split. */
  FINAL("final candidates"),
  /** Training some candidates from scratch. */
  RETRAINING("from scratch"),
  /** Training the finalists, the winner and the yardstick. */
  FINALS("training");

  private final String label;

  ShownPhase(String label) {
    this.label = label;
  }

  /** Maps a controller phase to its display phase. */
  public static ShownPhase of(Phase phase) {
    return switch (phase) {
      case SHARED -> SHARED;
      case CONTROLLER -> CONTROLLER;
      case OVERLAPPED -> OVERLAPPED;
      case MEMORY, EPOCH_END -> MEMORY;
      case DERIVATION, DONE -> FINAL;
      case RETRAINING -> RETRAINING;
      case FINALS -> FINALS;
    };
  }

  /**
   * The name in a search. Without shared weights, the search's own steps all belong to its trials.
   */
  public String label(Objectives objectives) {
    boolean isOwnStep = this == CONTROLLER || this == MEMORY || this == FINAL;
    return isOwnStep && objectives.span() == Objectives.Span.SEARCH ? "trials" : label;
  }

  /** The key in JSON. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
