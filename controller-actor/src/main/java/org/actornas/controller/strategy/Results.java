package org.actornas.controller.strategy;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;

/**
 * The evaluated architectures that a strategy learns from in one update.
 *
 * @param architectures K architectures, at least 1
 * @param rewards [K], higher is better; NaN if the evaluation failed
 * @param advantages [K] the rewards for a policy network, minus the baseline. They include the
 *     entropy term. If a program reported the rewards, their ranks are used instead
 * @param offPolicy the probabilities under the older policy that proposed the architectures; empty
 *     if the policy has not changed since then
 * @param gradients [K] the gradients of the loss with respect to the weight of each choice of each
 *     decision; empty lists unless {@link StrategyName#learnsFromGradients}
 */
public record Results(
    List<Architecture> architectures,
    List<Double> rewards,
    List<Double> advantages,
    Optional<OffPolicy> offPolicy,
    List<List<Double>> gradients) {

  /**
   * The probabilities of the architectures under the older policy that sampled them.
   *
   * @param logProbabilities [K], log pi_then of each architecture, nats
   * @param maxWeight the largest importance weight c
   */
  public record OffPolicy(List<Double> logProbabilities, double maxWeight) {
    public OffPolicy {
      logProbabilities = List.copyOf(logProbabilities);
    }
  }

  public Results {
    architectures = List.copyOf(architectures);
    rewards = List.copyOf(rewards);
    advantages = List.copyOf(advantages);
    gradients = List.copyOf(gradients);
  }

  /** Results without gradients. */
  public Results(
      List<Architecture> architectures,
      List<Double> rewards,
      List<Double> advantages,
      Optional<OffPolicy> offPolicy) {
    this(architectures, rewards, advantages, offPolicy, List.of());
  }
}
