package org.actornas.strategies;

import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Regularized evolution (Real et al., 2019, algorithm 1). The population consists of the newest
 * results. A tournament among random members selects a parent. The new architecture differs from
 * the parent in one decision.
 */
record Evolution(SearchSpace space) implements Explorer {
  private static final int TOURNAMENT = 8;

  @Override
  public int capacity() {
    return 25;
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    return population.size() < capacity()
        ? space::draw
        : random -> space.mutate(parent(population, random), random);
  }

  private static Architecture parent(List<Member> population, RandomGenerator random) {
    return Stream.generate(() -> population.get(random.nextInt(population.size())))
        .limit(TOURNAMENT)
        .max(Member.WORST_FIRST)
        .orElseThrow()
        .architecture();
  }
}
