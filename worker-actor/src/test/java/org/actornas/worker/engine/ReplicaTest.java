package org.actornas.worker.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.junit.jupiter.api.Test;

class ReplicaTest {
  private static final BlockName EDGE = EdgeBlocks.edge(0, 1);

  private final Replica replica = new Replica();

  @Test
  void a_block_that_was_never_installed_is_asked_for_whatever_its_version() {
    replica.install(List.of(block(EdgeBlocks.INPUT, 4, 1)));

    assertThat(replica.known(List.of(EdgeBlocks.INPUT, EDGE)))
        .isEqualTo(Map.of(EdgeBlocks.INPUT, 4L, EDGE, -1L));
    assertThatThrownBy(() -> replica.values(List.of(EDGE)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("edge-0-1");
  }

  @Test
  void a_delta_that_was_taken_whole_on_its_base_advances_the_replica() {
    replica.install(List.of(block(EDGE, 4, 1)));

    replica.advance(trained(false, block(EDGE, 4, 1.5f)), Map.of(EDGE, 5L));

    assertThat(replica.values(List.of(EDGE))).containsExactly(block(EDGE, 5, 1.5f));
  }

  @Test
  void a_push_of_a_round_makes_the_replica_forget_the_block() {
    replica.install(List.of(block(EDGE, 4, 1), block(EdgeBlocks.INPUT, 2, 1)));

    replica.advance(trained(true, block(EDGE, 4, 1.5f)), Map.of());

    assertThat(replica.known(List.of(EDGE, EdgeBlocks.INPUT)))
        .isEqualTo(Map.of(EDGE, -1L, EdgeBlocks.INPUT, 2L));
  }

  @Test
  void a_push_that_the_store_ignored_makes_the_replica_forget_its_blocks() {
    replica.install(List.of(block(EDGE, 4, 1), block(EdgeBlocks.INPUT, 2, 1)));

    replica.advance(trained(false, block(EDGE, 4, 1.5f)), Map.of());

    assertThat(replica.known(List.of(EDGE, EdgeBlocks.INPUT)))
        .isEqualTo(Map.of(EDGE, -1L, EdgeBlocks.INPUT, 2L));
  }

  @Test
  void a_push_without_deltas_leaves_the_replica_as_it_is() {
    replica.install(List.of(block(EDGE, 4, 1)));

    replica.advance(trained(false), Map.of());

    assertThat(replica.values(List.of(EDGE))).containsExactly(block(EDGE, 4, 1));
  }

  @Test
  void everything_can_be_forgotten() {
    replica.install(List.of(block(EDGE, 4, 1), block(EdgeBlocks.INPUT, 2, 1)));

    replica.forget();

    assertThat(replica.known(List.of(EDGE, EdgeBlocks.INPUT)))
        .isEqualTo(Map.of(EDGE, -1L, EdgeBlocks.INPUT, -1L));
  }

  private static Engine.Training trained(boolean inRound, BlockValue... blocks) {
    return new Engine.Training(
        new Outcome.Trained(4, 1, 0, new StreamCursor(0, 0, new float[0])),
        Stream.of(blocks)
            .map(block -> new BlockDelta(block.name(), block.version(), new float[1]))
            .toList(),
        inRound ? List.of() : List.of(blocks),
        inRound);
  }

  private static BlockValue block(BlockName name, long version, float value) {
    return new BlockValue(name, version, new float[] {value});
  }
}
