package org.actornas.controller.strategy;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;

/**
 * The evaluated architectures that a strategy learns from in one update.
 *
 * @param architectures the evaluated architectures; must not be empty
 * @param rewards the reward of each architecture, or NaN if its evaluation failed. Higher is better
 * @param advantages the advantage of each architecture, used to train a policy network. It is the
 *     reward plus the entropy term, minus the baseline. Rewards reported by a program are first
 *     replaced with their ranks
 * @param offPolicy the probabilities under the older policy that proposed the architectures; empty
 *     if the policy has not changed since then
 * @param gradients the gradient of each architecture's loss with respect to the DARTS choice
 *     weights. Each gradient is empty unless the strategy {@linkplain
 *     StrategyName#learnsFromGradients learns from gradients}
 * @param reports the report on each architecture; may be empty if none was stopped early
 */
public record Results(
    List<Architecture> architectures,
    List<Double> rewards,
    List<Double> advantages,
    Optional<OffPolicy> offPolicy,
    List<List<Double>> gradients,
    List<Report> reports) {

  /**
   * The probabilities of the architectures under the older policy that sampled them.
   *
   * @param logProbabilities the natural log of each architecture's probability
   * @param maxWeight the cap on the importance weights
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
    reports = List.copyOf(reports);
  }

  /** Results without gradients and reports. */
  public Results(
      List<Architecture> architectures,
      List<Double> rewards,
      List<Double> advantages,
      Optional<OffPolicy> offPolicy) {
    this(architectures, rewards, advantages, offPolicy, List.of(), List.of());
  }

  Member member(int index) {
    return reports.isEmpty()
        ? Member.of(architectures.get(index), rewards.get(index))
        : Member.of(architectures.get(index), reports.get(index));
  }
}
