package org.actornas.strategies.steering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.strategies.Explorer;
import org.actornas.strategies.Member;
import org.actornas.strategies.SteeredStrategy;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.Results;
import org.actornas.strategies.proposal.SearchStrategy;
import org.junit.jupiter.api.Test;

class FairTurnsTest {
  private static final SearchSpace SPACE =
      new SearchSpace(
          List.of(
              new SearchSpace.Decision("deep", List.of(false, true)),
              new SearchSpace.Decision(
                  "kind", List.of(0, 1, 2), List.of(new SearchSpace.Condition(0, Set.of(1))))));
  private static final Architecture FAVOURITE = Architecture.of(0, 0);

  private static final class Collapsed implements Explorer {
    @Override
    public int capacity() {
      return 1;
    }

    @Override
    public Function<RandomGenerator, Architecture> explore(List<Member> population) {
      return random -> FAVOURITE;
    }
  }

  @Test
  void all_options_train_alike_at_first_and_none_starves_later() {
    CounterRandom random = new CounterRandom(1);
    try (SearchStrategy strategy =
        new SteeredStrategy(
            Strategies.of(SPACE, random, new Collapsed()),
            SPACE,
            List.of(),
            random,
            0.5,
            Optional.empty())) {
      assertThat(counts(strategy))
          .isEqualTo(Map.of("0 0", 30L, "1 0", 10L, "1 1", 10L, "1 2", 10L));

      strategy.learn(
          new Results(List.of(FAVOURITE), List.of(1.0), List.of(0.0), Optional.empty()), List.of());
      strategy.restore(strategy.snapshot());

      assertThat(counts(strategy)).isEqualTo(Map.of("0 0", 45L, "1 0", 5L, "1 1", 5L, "1 2", 5L));
    }
  }

  private static Map<String, Long> counts(SearchStrategy strategy) {
    return strategy.forTraining(0, 60).stream()
        .collect(Collectors.groupingBy(one -> one.architecture().text(), Collectors.counting()));
  }
}
