package org.actornas.protocol.trial;

import java.util.Locale;
import org.actornas.protocol.log.Labelled;

/** The phases of an epoch, and those at the end of a search. */
public enum Phase implements Labelled {
  /** Shared weights are trained. */
  SHARED,
  /** The policy is updated. */
  CONTROLLER,
  /** Shared weights are trained and the policy is updated at the same time. */
  OVERLAPPED,
  /** The memory buffer is filled. */
  MEMORY,
  /** The epoch's metrics are complete. */
  EPOCH_END,
  /** Candidates are scored on the whole validation split. */
  DERIVATION,
  /** Some candidates are trained from scratch. */
  RETRAINING,
  /** The final stage: the best candidates compete, or the winner trains on. */
  FINALS,
  /** Nothing is left to do. */
  DONE;

  /**
   * Returns the phase with a given name.
   *
   * @throws IllegalArgumentException if no phase has this name
   */
  public static Phase labelled(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Whether the trials of this phase have weights of their own. */
  public boolean hasOwnWeights() {
    return this == RETRAINING || this == FINALS;
  }
}
