package org.actornas.strategies;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.strategies.policy.EmbeddingNetwork;

/**
 * Neural architecture optimization (Luo et al., 2018): embeds the best architectures, moves the
 * embeddings by gradient ascent towards higher predicted rewards, and decodes the results.
 *
 * @param network the embedding network. Closing this explorer closes the network
 */
record Nao(SearchSpace space, EmbeddingNetwork network) implements Explorer {
  /** The number of results required before the predictor is used. */
  private static final int FIRST = 10;

  private static final int PARENTS = 3;

  @Override
  public int capacity() {
    return 300;
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    if (population.size() < FIRST) {
      return space::draw;
    }
    List<Architecture> known =
        population.stream().map(Member::architecture).map(space::binned).toList();
    network.train(known, Member.normalScores(population));
    List<Architecture> best = Member.best(population, PARENTS);
    Set<Architecture> evaluated = new HashSet<>(known);
    List<Architecture> improved =
        network.improve(best.stream().map(space::binned).toList()).stream()
            .filter(found -> !evaluated.contains(found))
            .toList();
    return random ->
        improved.isEmpty()
            ? space.mutate(best.get(random.nextInt(best.size())), random)
            : space.drawIn(improved.get(random.nextInt(improved.size())), random);
  }

  @Override
  public void close() {
    network.close();
  }
}
