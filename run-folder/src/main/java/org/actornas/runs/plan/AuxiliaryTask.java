package org.actornas.runs.plan;

/** A task that the policy network learns in addition to REINFORCE. */
public enum AuxiliaryTask {
  NONE,
  /** The network reconstructs architectures of the memory buffer. */
  RECONSTRUCTION,
  /**
   * The network predicts the advantage of an architecture from the last hidden state of the LSTM.
   */
  REWARD
}
