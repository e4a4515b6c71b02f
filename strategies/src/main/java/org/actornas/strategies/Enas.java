package org.actornas.strategies;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.policy.PolicyNetwork;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;

/**
 * Samples from a policy network (Pham et al., 2018). If each architecture is trained from scratch,
 * this is the method of Zoph &amp; Le (2017).
 *
 * <p>Architectures that an older policy sampled are weighted by truncated importance sampling
 * (Ionides, 2008). The gradient of architecture k is multiplied by {@code rho_k = min(pi_now(a_k) /
 * pi_then(a_k), c)}. Here pi_now is the current policy, and pi_then is the older one. Truncating
 * the ratio at c bounds the variance, at the cost of some bias. IMPALA (Espeholt et al., 2018)
 * calls c {@code rho-bar}.
 */
record Enas(PolicyNetwork policy, SearchSpace space, CounterRandom random)
    implements SearchStrategy {

  /** The most architectures in one run of the graph, which bounds its memory. */
  private static final int TRACED = 128;

  static Enas open(
      PolicySettings settings,
      SearchSpace space,
      CounterRandom random,
      SessionSettings session,
      AuxiliaryTask auxiliary) {
    return new Enas(PolicyNetwork.open(settings, space, random, session, auxiliary), space, random);
  }

  @Override
  public List<SampledArchitecture> propose(long firstCounter, int count) {
    List<SampledArchitecture> samples = new ArrayList<>();
    for (SampledArchitecture bins : policy.sample(firstCounter, count)) {
      RandomGenerator within =
          random.at(CounterRandom.Purpose.WITHIN_BINS, firstCounter + samples.size());
      samples.add(bins.of(space.drawIn(bins.architecture(), within)));
    }
    return samples;
  }

  private List<Architecture> binned(List<Architecture> architectures) {
    return architectures.stream().map(space::binned).toList();
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return policy.trace(List.of(space.binned(architecture))).get(0).of(architecture);
  }

  @Override
  public List<SampledArchitecture> describeAll(List<Architecture> architectures) {
    List<SampledArchitecture> samples = new ArrayList<>();
    while (samples.size() < architectures.size()) {
      int end = Math.min(architectures.size(), samples.size() + TRACED);
      for (SampledArchitecture bins :
          policy.trace(binned(architectures.subList(samples.size(), end)))) {
        samples.add(bins.of(architectures.get(samples.size())));
      }
    }
    return samples;
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    List<Double> weights =
        results
            .offPolicy()
            .map(then -> weights(then, policy.trace(binned(results.architectures()))))
            .orElse(List.of());
    float[] advantages = new float[results.advantages().size()];
    for (int k = 0; k < advantages.length; k++) {
      double weight = weights.isEmpty() ? 1 : weights.get(k);
      advantages[k] = (float) (weight * results.advantages().get(k));
    }
    PolicyUpdate update =
        policy.update(
            binned(results.architectures()), advantages, binned(remembered), results.rateFactor());
    return new Learned(
        update, weights.stream().mapToDouble(Double::doubleValue).average().orElse(1));
  }

  @Override
  public void prepare(List<Architecture> remembered) {
    policy.reconstruct(binned(remembered));
  }

  /**
   * Returns the importance weight of each architecture.
   *
   * @param then the probabilities under the older policy that sampled the architectures
   * @param now the architectures with their probabilities under the current policy
   */
  static List<Double> weights(Results.OffPolicy then, List<SampledArchitecture> now) {
    List<Double> weights = new ArrayList<>();
    for (int k = 0; k < now.size(); k++) {
      double ratio = Math.exp(now.get(k).logProbability() - then.logProbabilities().get(k));
      weights.add(Math.min(ratio, then.maxWeight()));
    }
    return weights;
  }

  @Override
  public void favour(Architecture choices) {
    policy.favour(space.binned(choices));
  }

  @Override
  public long version() {
    return policy.version();
  }

  @Override
  public PolicySnapshot snapshot() {
    return policy.snapshot();
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    policy.restore(snapshot);
  }

  @Override
  public void close() {
    policy.close();
  }
}
