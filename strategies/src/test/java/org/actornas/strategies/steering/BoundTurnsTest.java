package org.actornas.strategies.steering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.strategies.SteeredStrategy;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.SearchStrategy;
import org.junit.jupiter.api.Test;

class BoundTurnsTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(new Decision("x", List.of(1, 2)), new Decision("size", List.of(0.1, 0.5, 1))));

  private record Stubborn() implements Explorer {
    @Override
    public int capacity() {
      return 0;
    }

    @Override
    public Function<RandomGenerator, Architecture> explore(List<Member> population) {
      return draws -> Architecture.of(1, 2);
    }
  }

  @Test
  void proposals_and_final_candidates_take_the_bounds_in_turn() {
    CounterRandom random = new CounterRandom(1);
    SearchStrategy stubborn = Strategies.of(SPACE, random, new Stubborn());
    try (SearchStrategy strategy =
        new SteeredStrategy(
            stubborn,
            SPACE,
            List.of(),
            random,
            0,
            BoundTurns.of(SPACE, "size", List.of(0.5, 0.1)))) {
      assertThat(strategy.propose(4, 3))
          .map(sample -> sample.architecture().text())
          .containsExactly("1 1", "1 0", "1 1");
      assertThat(strategy.best(1, 2))
          .map(sample -> sample.architecture().text())
          .containsExactly("1 0", "1 1");
    }
  }

  @Test
  void the_decision_must_list_each_bound() {
    assertThat(BoundTurns.of(SPACE, "size", List.of(0.5, 0.2))).isEmpty();
  }
}
