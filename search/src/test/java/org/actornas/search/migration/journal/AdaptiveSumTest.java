package org.actornas.search.migration.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.actornas.protocol.weights.BlockSize;
import org.junit.jupiter.api.Test;

class AdaptiveSumTest {
  private static final float[] BASE = {1, 1, 1, 1};
  private static final BlockSize TWO_ROWS = new BlockSize(2, 2);

  @Test
  void orthogonal_and_opposite_changes_are_added() {
    AdaptiveSum sum = sum(TWO_ROWS, new float[] {3, 0, 2, 2}, new float[] {0, 4, -1, -1});

    assertThat(sum.values()).containsExactly(1 + 3, 1 + 4, 1 + 2 - 1, 1 + 2 - 1);
    assertThat(sum.share()).isEqualTo(1f);
  }

  @Test
  void equal_changes_count_once() {
    AdaptiveSum sum = sum(TWO_ROWS, new float[] {3, 1, 2, 2}, new float[] {3, 1, 2, 2});

    assertThat(sum.values()).containsExactly(1 + 3, 1 + 1, 1 + 2, 1 + 2);
    assertThat(sum.share()).isZero();
  }

  @Test
  void of_parallel_changes_the_longer_one_wins() {
    AdaptiveSum longer = sum(TWO_ROWS, new float[] {1, 0, 1, 0}, new float[] {100, 0, 100, 0});
    AdaptiveSum shorter = sum(TWO_ROWS, new float[] {100, 0, 100, 0}, new float[] {1, 0, 1, 0});

    assertThat(longer.values()[0]).isCloseTo(1 + 100, within(1f));
    assertThat(shorter.values()).containsExactly(longer.values());
  }

  @Test
  void a_bias_is_one_row() {
    BlockSize bias = new BlockSize(4, 1);

    AdaptiveSum sum = sum(bias, new float[] {2, 0, 0, 0}, new float[] {0, 2, 0, 0});
    AdaptiveSum same = sum(bias, new float[] {2, 1, 0, 0}, new float[] {2, 1, 0, 0});

    assertThat(sum.values()).containsExactly(3, 3, 1, 1);
    assertThat(same.values()).containsExactly(3, 2, 1, 1);
  }

  @Test
  void a_delta_of_zeros_changes_nothing() {
    AdaptiveSum sum = sum(TWO_ROWS, new float[] {3, 1, 2, 2}, new float[4]);

    assertThat(sum.values()).containsExactly(4, 2, 3, 3);
    assertThat(sum.share()).isEqualTo(1f);
  }

  private static AdaptiveSum sum(BlockSize size, float[] move, float[] delta) {
    float[] now = BASE.clone();
    for (int i = 0; i < now.length; i++) {
      now[i] += move[i];
    }
    return AdaptiveSum.of(size, BASE, now, delta);
  }
}
