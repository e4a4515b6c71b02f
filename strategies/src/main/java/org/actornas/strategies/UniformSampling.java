package org.actornas.strategies;

import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Samples each decision uniformly. This is random search, the baseline for all other strategies.
 */
record UniformSampling(SearchSpace space) implements Explorer {
  @Override
  public int capacity() {
    return 0;
  }

  @Override
  public Function<RandomGenerator, Architecture> explore(List<Member> population) {
    return space::draw;
  }
}
