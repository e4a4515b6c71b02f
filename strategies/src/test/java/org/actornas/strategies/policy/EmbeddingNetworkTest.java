package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.strategies.CellSpace;
import org.actornas.tensorflow.SessionSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integration")
class EmbeddingNetworkTest {
  private static final SearchSpace CELLS = CellSpace.of(12);

  /** The number of nodes with the first activation. */
  private static double score(Architecture cell) {
    return IntStream.range(0, 12).filter(node -> cell.decision(2 * node) == 0).count();
  }

  private static long distance(Architecture one, Architecture other) {
    return IntStream.range(0, one.size())
        .filter(step -> one.decision(step) != other.decision(step))
        .count();
  }

  @Test
  void the_lstms_decode_a_cell_and_improve_it_along_the_gradient() {
    Random random = new Random(1);
    List<Architecture> cells = Stream.generate(() -> CELLS.draw(random)).limit(100).toList();
    try (EmbeddingNetwork network =
        EmbeddingNetwork.open(
            EmbeddingNetwork.Kind.LSTM,
            CELLS,
            new CounterRandom(1),
            SessionSettings.singleThreaded())) {
      network.train(cells, cells.stream().mapToDouble(cell -> (score(cell) - 3) / 1.5).toArray());
      double changed = 0;
      double gained = 0;
      for (Architecture cell : cells.subList(0, 20)) {
        List<Architecture> way = network.improve(List.of(cell));
        changed += distance(cell, way.get(0)) / 20.0;
        gained += (score(way.get(way.size() - 1)) - score(cell)) / 20;
      }

      assertThat(changed).as("of 23 decisions; a random cell differs in 17").isLessThan(4);
      assertThat(gained).isGreaterThan(1);
    }
  }
}
