package org.actornas.runs.results;

import java.util.OptionalDouble;

/**
 * The result of a policy update. The losses are measured before the update.
 *
 * @param outcome whether the policy changed
 * @param policyGradientLoss the REINFORCE loss L_PG, including the entropy regularizer; 0 for a
 *     strategy without a policy network
 * @param reconstructionLoss the unweighted loss L_Sup; empty if the policy reconstructed nothing
 * @param meanEntropy the mean entropy of the policy for a sampled architecture, in nats
 * @param gradientNorm the norm of the gradient over all variables
 */
public record PolicyUpdate(
    Outcome outcome,
    double policyGradientLoss,
    OptionalDouble reconstructionLoss,
    double meanEntropy,
    double gradientNorm) {

  /** Whether the policy has changed. */
  public enum Outcome {
    APPLIED,
    /** A loss or the gradient was not finite. The policy has not changed. */
    DROPPED_NOT_FINITE,
    /** The strategy does not learn. */
    NOTHING_TO_LEARN
  }

  /** Whether the policy has changed. */
  public boolean applied() {
    return outcome == Outcome.APPLIED;
  }
}
