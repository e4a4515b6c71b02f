package org.actornas.strategies.steering;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.StrategyName;
import org.actornas.strategies.SteeredStrategy;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.Baseline;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;

/**
 * Six stages of one to four layers, each with one of four sizes. Larger is better, in some layers
 * by far.
 */
final class StagedNetworks {
  static final List<CostTable.Term> TERMS = new ArrayList<>();
  static final SearchSpace SPACE = space();
  static final CostTable COSTS = new CostTable(SPACE, TERMS);
  static final PolicySettings POLICY =
      new PolicySettings(
          16,
          5,
          2.5f,
          0.1f,
          0.03f,
          new PolicySettings.EntropyTerm(EntropyUse.REWARD, 0),
          new PolicySettings.ReconstructionTerm(ReconstructionForm.RECALL, 0.1f));

  private StagedNetworks() {}

  private static SearchSpace space() {
    List<SearchSpace.Decision> all = new ArrayList<>();
    for (int stage = 0; stage < 6; stage++) {
      all.add(new SearchSpace.Decision("depth" + stage, List.of(1, 2, 3, 4)));
      for (int layer = 0; layer < 4; layer++) {
        for (int size = 0; size < 4; size++) {
          TERMS.add(
              new CostTable.Term(
                  (size + 1) * (size + 1),
                  List.of(new SearchSpace.Condition(all.size(), Set.of(size)))));
        }
        Set<Integer> depths = IntStream.range(layer, 4).boxed().collect(Collectors.toSet());
        all.add(
            new SearchSpace.Decision(
                stage + "." + layer,
                List.of("s", "m", "l", "xl"),
                List.of(new SearchSpace.Condition(5 * stage, depths))));
      }
    }
    return new SearchSpace(all);
  }

  static double quality(Architecture network) {
    boolean[] active = SPACE.active(network.decisions());
    return IntStream.range(0, SPACE.size())
        .filter(step -> step % 5 > 0 && active[step])
        .mapToDouble(step -> (step % 3 == 0 ? 1 : 0.1) * (network.decision(step) + 1))
        .sum();
  }

  static Constraint atMost(double bound) {
    return new Constraint("cost", Double.NEGATIVE_INFINITY, bound);
  }

  static SearchStrategy steered(
      StrategyName name,
      PolicySettings policy,
      SearchSpace space,
      Constraint bound,
      List<CostTable.Term> terms,
      long seed) {
    CounterRandom random = new CounterRandom(seed);
    Objectives objectives =
        new Objectives(Objective.REWARD, Objectives.Span.STAGE, List.of(), List.of(bound));
    return new SteeredStrategy(
        Strategies.open(
            name, policy, space, objectives, true, random, SessionSettings.singleThreaded()),
        space,
        List.of(new SteeringBound(space, bound, terms)),
        random,
        0,
        Optional.empty());
  }

  static List<Architecture> samples(SearchStrategy strategy, int count) {
    return strategy.propose(1_000_000, count).stream()
        .map(SampledArchitecture::architecture)
        .toList();
  }

  /** Runs trials. As with a supernet, the strategy learns from ranks among the latest rewards. */
  static List<Architecture> search(
      SearchStrategy strategy,
      int trials,
      ToDoubleFunction<Architecture> reward,
      ToDoubleFunction<Architecture> cost,
      List<Architecture> remembered) {
    List<Architecture> all = new ArrayList<>();
    List<Double> rewards = new ArrayList<>();
    Baseline baseline = Baseline.empty(0.95);
    for (int i = 0; i < trials; i++) {
      Architecture one = strategy.propose(i, 1).get(0).architecture();
      double earned = reward.applyAsDouble(one);
      all.add(one);
      rewards.add(earned);
      double rank =
          rewards.stream()
              .skip(Math.max(0, i - 40))
              .mapToDouble(other -> Math.signum(earned - other))
              .average()
              .orElseThrow();
      baseline = baseline.next(rank);
      Report report =
          Report.of(earned, List.of(new Report.NamedNumber("cost", cost.applyAsDouble(one))));
      strategy.learn(
          new Results(
              List.of(one),
              List.of(report),
              List.of(baseline.advantage(rank)),
              Optional.empty(),
              List.of(),
              1),
          i < 40 ? List.of() : remembered);
    }
    return all;
  }
}
