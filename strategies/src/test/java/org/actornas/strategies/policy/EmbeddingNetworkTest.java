package org.actornas.strategies.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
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

  @Test
  void only_an_active_decision_changes_a_prediction() {
    SearchSpace space =
        new SearchSpace(
            List.of(
                new Decision("optimizer", List.<Object>of("adam", "sgd")),
                new Decision(
                    "momentum", List.<Object>of(0, 0.9), List.of(new Condition(0, Set.of(1))))));
    List<Architecture> all =
        List.of(
            Architecture.of(0, 0),
            Architecture.of(0, 1),
            Architecture.of(1, 0),
            Architecture.of(1, 1));

    try (EmbeddingNetwork network =
        EmbeddingNetwork.open(
            EmbeddingNetwork.Kind.PREDICTOR,
            space,
            new CounterRandom(1),
            SessionSettings.singleThreaded())) {
      network.train(all, new double[] {-1, 1, -1, 1});
      float[] predicted = network.predict(all, space.size());

      assertThat(predicted[1]).isCloseTo(predicted[0], within(1e-5f));
      assertThat(predicted[3]).isGreaterThan(predicted[2] + 0.5f);
    }
  }
}
