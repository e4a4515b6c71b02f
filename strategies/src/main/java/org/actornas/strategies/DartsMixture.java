package org.actornas.strategies;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.strategies.proposal.Learned;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SampledArchitecture;
import org.actornas.strategies.proposal.SearchStrategy;

/**
 * DARTS with its mixture (Liu et al., 2019, first order): the workers train and differentiate a
 * cell in which each node is a weighted sum over all its parents and activations.
 *
 * <p>The weights of a node are one softmax over all these pairs. So {@link Darts} can learn them,
 * on a space with one decision for each node.
 */
final class DartsMixture implements SearchStrategy {
  private final SearchSpace cells;
  private final int activations;
  private final Darts pairs;

  /**
   * @param cells the decisions {@code act_0, prev_1, act_1} and so on
   */
  DartsMixture(SearchSpace cells, CounterRandom random, double learningRate) {
    this.cells = cells;
    this.activations = cells.choices(0);
    List<SearchSpace.Decision> nodes = new ArrayList<>();
    for (int node = 0; node <= cells.size() / 2; node++) {
      List<Object> all =
          IntStream.range(0, Math.max(1, node) * activations)
              .<Object>mapToObj(Integer::toString)
              .toList();
      nodes.add(new SearchSpace.Decision("node_" + node, all));
    }
    this.pairs = new Darts(new SearchSpace(nodes), random, learningRate);
  }

  @Override
  public List<Double> mixture() {
    return pairs.weights().probabilities().stream()
        .flatMap(node -> IntStream.range(0, node.length).mapToObj(pair -> (double) node[pair]))
        .toList();
  }

  /** The total weight of each parent and of each activation. */
  private ChoiceShares shares() {
    List<float[]> shares = new ArrayList<>();
    for (float[] node : pairs.weights().probabilities()) {
      float[] ofParents = new float[node.length / activations];
      float[] ofActivations = new float[activations];
      for (int pair = 0; pair < node.length; pair++) {
        ofParents[pair / activations] += node[pair];
        ofActivations[pair % activations] += node[pair];
      }
      shares.addAll(shares.isEmpty() ? List.of(ofActivations) : List.of(ofParents, ofActivations));
    }
    return new ChoiceShares(cells, shares);
  }

  private List<SampledArchitecture> asCells(List<SampledArchitecture> ofPairs) {
    ChoiceShares shares = shares();
    return ofPairs.stream()
        .map(SampledArchitecture::architecture)
        .map(
            one ->
                IntStream.range(0, cells.size())
                    .map(
                        step ->
                            step % 2 == 0
                                ? one.decision(step / 2) % activations
                                : one.decision(step / 2 + 1) / activations)
                    .toArray())
        .map(decisions -> shares.describe(cells.architecture(decisions)))
        .toList();
  }

  private Architecture asPairs(Architecture cell) {
    return Architecture.of(
        IntStream.rangeClosed(0, cells.size() / 2)
            .map(
                node ->
                    (node == 0 ? 0 : cell.decision(2 * node - 1) * activations)
                        + cell.decision(2 * node))
            .toArray());
  }

  @Override
  public List<SampledArchitecture> propose(long firstCounter, int count) {
    return asCells(pairs.propose(firstCounter, count));
  }

  /** Returns DARTS's cell, in which each node keeps its strongest pair, followed by samples. */
  @Override
  public List<SampledArchitecture> best(long firstCounter, int count) {
    return asCells(pairs.best(firstCounter, count));
  }

  @Override
  public SampledArchitecture describe(Architecture architecture) {
    return shares().describe(architecture);
  }

  @Override
  public Learned learn(Results results, List<Architecture> remembered) {
    return pairs.learn(results, asPairs(results.architectures().get(0)));
  }

  @Override
  public long version() {
    return pairs.version();
  }

  @Override
  public PolicySnapshot snapshot() {
    return pairs.snapshot();
  }

  @Override
  public void restore(PolicySnapshot snapshot) {
    pairs.restore(snapshot);
  }

  @Override
  public void close() {
    pairs.close();
  }
}
