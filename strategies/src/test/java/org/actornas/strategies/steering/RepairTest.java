package org.actornas.strategies.steering;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.junit.jupiter.api.Test;

class RepairTest {

  @Test
  void a_cheap_decision_stays_as_it_was_proposed() {
    List<Object> sizes = List.of("a", "b", "c", "d");
    SearchSpace space =
        new SearchSpace(
            List.of(
                new SearchSpace.Decision("dear", sizes), new SearchSpace.Decision("cheap", sizes)));
    Repair repair =
        new Repair(
            space,
            List.of(one -> Math.max(0, 100 * one.decision(0) + one.decision(1) - 50)),
            new CounterRandom(1));

    assertThat(
            IntStream.range(0, 50).mapToObj(counter -> repair.of(Architecture.of(3, 3), counter)))
        .containsOnly(Architecture.of(0, 3));
  }
}
