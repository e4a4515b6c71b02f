package org.actornas.search.migration.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.weights.block.StalenessScaling;
import org.junit.jupiter.api.Test;

class BlockStateTest {
  private static final StalenessScaling SCALING = new StalenessScaling(0.5);
  private static final BlockState INITIAL = block(0.1f, -2f);

  @Test
  void a_delta_on_the_current_version_is_added() {
    BlockState.Taken taken = INITIAL.take(delta(0, 0.2f, 1f), "a", SCALING);

    assertThat(taken.block().value())
        .isEqualTo(new BlockValue(new BlockName("input"), 1, new float[] {0.1f + 0.2f, -2f + 1f}));
    assertThat(taken.share()).isEqualTo(1f);
    assertThat(INITIAL.value().values()).containsExactly(0.1f, -2f);
  }

  @Test
  void a_delta_on_a_recent_version_is_merged_with_the_changes_since() {
    BlockState base = twoWorkers(block(1, 1, 1));
    long version = base.value().version();
    BlockState moved = take(base, "a", version, 2, 0, 0);

    BlockState.Taken taken = moved.take(delta(version, 2, 3, 0), "b", SCALING);

    // Let m be worker a's delta and x be worker b's. Then x.m = 4, |m|^2 = 4 and |x|^2 = 13. The
    // merge scales m by 1/2 and x by 1 - 4/26.
    float[] merged = taken.block().value().values();
    assertThat(merged[0]).isCloseTo(1 + 1 + 2 * (22 / 26f), within(1e-6f));
    assertThat(merged[1]).isCloseTo(1 + 3 * (22 / 26f), within(1e-6f));
    assertThat(merged[2]).isEqualTo(1);
    assertThat(taken.block().value().version()).isEqualTo(version + 2);
    // the share is the block's change (0.69, 2.54) projected onto worker b's delta (2, 3)
    assertThat(taken.share()).isCloseTo((2 * (44 / 26f - 1) + 3 * 66 / 26f) / 13, within(1e-6f));
  }

  @Test
  void a_block_has_as_many_recent_versions_as_other_workers_may_push_meanwhile() {
    BlockState alone = block(1, 1);
    for (int version = 0; version < 5; version++) {
      alone = take(alone, "a", version, 1, 1);
    }
    BlockState many = alone;
    for (int version = 5; version < 100; version++) {
      many = take(many, "w" + version % 20, version, 1, 1);
    }

    assertThat(alone.recent()).isEmpty();
    assertThat(take(alone, "b", 5, 1, 1).recent()).containsExactly(alone.value());
    assertThat(many.recent())
        .extracting(BlockValue::version)
        .containsExactlyElementsOf(LongStream.range(84, 100).map(v -> 183 - v).boxed().toList());
  }

  @Test
  void a_delta_on_an_unknown_version_is_scaled_down_with_its_age() {
    BlockState state = block(1, 1);
    for (int version = 0; version < 8; version++) {
      state = take(state, "a", version, 1, 1);
    }

    assertThat(state.take(delta(5, 1, 1), "b", SCALING).share()).isEqualTo(0.5f);
    BlockState.Taken taken = state.take(delta(0, 1, 1), "b", SCALING);
    assertThat(taken.share()).isEqualTo(1 / 3f);
    assertThat(taken.block().value().values()).containsExactly(9 + 1 / 3f, 9 + 1 / 3f);
  }

  @Test
  void a_delta_is_divided_by_the_number_of_workers_that_changed_the_block_since() {
    BlockState state = block(1, 1);
    String[] workers = {"a", "b", "c", "d", "a"};
    for (int version = 0; version < workers.length; version++) {
      state = take(state, workers[version], version, 1, 1);
      state = new BlockState(state.size(), state.value(), state.touchedBy(), List.of());
    }

    StalenessScaling none = new StalenessScaling(0);
    assertThat(state.take(delta(5, 1, 1), "e", none).share()).isEqualTo(1f);
    assertThat(state.take(delta(4, 1, 1), "e", none).share()).isEqualTo(1f);
    assertThat(state.take(delta(3, 1, 1), "e", none).share()).isEqualTo(0.5f);
    assertThat(state.take(delta(0, 1, 1), "e", none).share()).isEqualTo(0.25f);
  }

  private static BlockState block(float... values) {
    return BlockState.initial(
        new BlockSize(1, values.length), new BlockValue(new BlockName("input"), 0, values));
  }

  /** Returns the state after one worker pushes +1 and another pushes -1. */
  private static BlockState twoWorkers(BlockState state) {
    float[] there = new float[state.value().values().length];
    float[] back = new float[there.length];
    Arrays.fill(there, 1);
    Arrays.fill(back, -1);
    BlockState moved = take(state, "a", state.value().version(), there);
    return take(moved, "b", moved.value().version(), back);
  }

  private static BlockState take(BlockState state, String worker, long base, float... values) {
    return state.take(delta(base, values), worker, SCALING).block();
  }

  private static BlockDelta delta(long baseVersion, float... values) {
    return new BlockDelta(new BlockName("input"), baseVersion, values);
  }
}
