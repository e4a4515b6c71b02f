package org.actornas.strategies.proposal;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.StrategyName;

/**
 * The evaluated architectures that a strategy learns from in one update.
 *
 * @param architectures the evaluated architectures; must not be empty
 * @param reports the report on each architecture
 * @param advantages the advantage of each architecture, used to train a policy network. It is the
 *     reward plus the entropy term, minus the baseline. Rewards reported by a program are first
 *     replaced with their ranks
 * @param offPolicy the probabilities under the older policy that proposed the architectures; empty
 *     if the policy has not changed since then
 * @param gradients the gradient of each architecture's loss with respect to the DARTS choice
 *     weights. Each gradient is empty unless the strategy {@linkplain
 *     StrategyName#learnsFromGradients learns from gradients}
 * @param steps the number of controller steps that the architectures come from
 * @param early the reward of each architecture at each rung, as far as it is known; NaN for a rung
 *     that it has skipped
 */
public record Results(
    List<Architecture> architectures,
    List<Report> reports,
    List<Double> advantages,
    Optional<OffPolicy> offPolicy,
    List<List<Double>> gradients,
    int steps,
    List<List<Double>> early) {
  /** Results without early stopping. */
  public Results(
      List<Architecture> architectures,
      List<Report> reports,
      List<Double> advantages,
      Optional<OffPolicy> offPolicy,
      List<List<Double>> gradients,
      int steps) {
    this(
        architectures,
        reports,
        advantages,
        offPolicy,
        gradients,
        steps,
        Collections.nCopies(reports.size(), List.of()));
  }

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
    advantages = List.copyOf(advantages);
    gradients = List.copyOf(gradients);
    reports = List.copyOf(reports);
  }

  /** Joins the results of several steps. Either all of them are off-policy, or none is. */
  public static Results joined(List<Results> steps) {
    return new Results(
        all(steps, Results::architectures),
        all(steps, Results::reports),
        all(steps, Results::advantages),
        steps
            .get(0)
            .offPolicy()
            .map(
                first ->
                    new OffPolicy(
                        all(steps, step -> step.offPolicy().orElseThrow().logProbabilities()),
                        first.maxWeight())),
        all(steps, Results::gradients),
        steps.size(),
        all(steps, Results::early));
  }

  private static <T> List<T> all(List<Results> steps, Function<Results, List<T>> part) {
    return steps.stream().map(part).flatMap(List::stream).toList();
  }

  /**
   * The factor for the learning rate of Adam. The mean gradient of n steps has 1/sqrt(n) of the
   * noise, so one update with sqrt(n) times the rate moves as far as n updates (Malladi et al.,
   * 2022, arXiv 2205.10287).
   */
  public float rateFactor() {
    return (float) Math.sqrt(steps);
  }

  /** Results of complete evaluations, without gradients. */
  public Results(
      List<Architecture> architectures,
      List<Double> rewards,
      List<Double> advantages,
      Optional<OffPolicy> offPolicy) {
    this(
        architectures,
        rewards.stream().map(reward -> Report.of(reward, List.of())).toList(),
        advantages,
        offPolicy,
        List.of(),
        1);
  }
}
