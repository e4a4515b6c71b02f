package org.actornas.runs.plan;

/** How the entropy bonus of a sampled cell enters the policy update. */
public enum EntropyUse {
  /** The entropy is added to the reward, as in ENAS. The policy gets no gradient from it. */
  REWARD,
  /** The entropy is subtracted from the loss, so the policy gets a gradient from it. */
  REGULARIZER
}
