package org.actornas.buffer.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.junit.jupiter.api.Test;

class BufferStateTest {
  private static final CounterRandom RANDOM = new CounterRandom(7);

  private long counter;

  @Test
  void a_sample_has_no_entry_twice_and_is_the_same_for_the_same_counter() {
    BufferState state = filled(500, 500);

    List<Architecture> sample = state.sample(3, 100);

    assertThat(sample).hasSize(100).doesNotHaveDuplicates().isEqualTo(state.sample(3, 100));
    assertThat(state.snapshot().entries()).containsAll(sample);
    assertThat(state.sample(4, 100)).isNotEqualTo(sample);
  }

  @Test
  void every_entry_is_sampled_equally_often() {
    BufferState state = filled(20, 20);
    int[] times = new int[20];

    for (int draw = 0; draw < 10_000; draw++) {
      for (Architecture architecture : state.sample(draw, 5)) {
        times[state.snapshot().entries().indexOf(architecture)]++;
      }
    }

    double chiSquared =
        IntStream.of(times).mapToDouble(n -> (n - 2_500.0) * (n - 2_500.0) / 2_500.0).sum();
    // the limit is the 99.9 % quantile of chi-squared with 19 degrees of freedom
    assertThat(chiSquared).isLessThan(43.8);
  }

  @Test
  void a_sample_of_an_empty_buffer_is_empty() {
    assertThat(BufferState.empty(10, RANDOM).sample(0, 100)).isEmpty();
    assertThatThrownBy(() -> BufferState.empty(10, RANDOM).sample(0, -1))
        .hasMessageContaining("-1 entries");
  }

  @Test
  void a_full_buffer_replaces_random_entries_up_to_its_capacity() {
    BufferState nearlyFull = filled(8, 10);

    BufferState full = nearlyFull.store(2, cells(5));
    BufferState flooded = full.store(3, cells(25));

    assertThat(full.size()).isEqualTo(10);
    assertThat(changed(nearlyFull.snapshot().entries(), full.snapshot().entries().subList(0, 8)))
        .isEqualTo(3);
    assertThat(flooded.size()).isEqualTo(10);
  }

  @Test
  void a_buffer_restored_from_a_snapshot_behaves_like_the_original() {
    BufferState state = filled(40, 50);
    BufferState restored = BufferState.empty(50, RANDOM).with(state.snapshot());

    for (int epoch = 2; epoch <= 10; epoch++) {
      List<Architecture> cells = cells(20);
      state = state.store(epoch, cells);
      restored = restored.store(epoch, cells);
    }

    assertThat(restored.snapshot()).isEqualTo(state.snapshot());
    assertThat(restored.sample(3, 10)).isEqualTo(state.sample(3, 10));
    assertThat(new HashSet<>(state.snapshot().entries())).hasSize(50);
  }

  private BufferState filled(int held, int capacity) {
    BufferState state = BufferState.empty(capacity, RANDOM);
    return state.store(1, cells(held));
  }

  private List<Architecture> cells(int count) {
    return IntStream.range(0, count).mapToObj(i -> cell()).toList();
  }

  private Architecture cell() {
    return Architecture.of((int) counter % 100, (int) counter++ / 100);
  }

  private static int changed(List<Architecture> before, List<Architecture> after) {
    return (int)
        IntStream.range(0, before.size()).filter(i -> !before.get(i).equals(after.get(i))).count();
  }
}
