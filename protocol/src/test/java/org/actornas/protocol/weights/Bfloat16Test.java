package org.actornas.protocol.weights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.junit.jupiter.api.Test;

class Bfloat16Test {
  @Test
  void numbers_keep_eight_bits_in_half_the_space() {
    float[] values = {1f, -0.1234567f, 3e-20f, 7e20f, 0f};

    float[] packed = Bfloat16.pack(values);

    assertThat(packed).hasSize(3).hasSize(Bfloat16.packedLength(values.length));
    for (int i = 0; i < values.length; i++) {
      assertThat(Bfloat16.at(packed, i)).isCloseTo(values[i], within(Math.abs(values[i]) / 256));
    }
  }

  @Test
  void a_tie_is_rounded_to_the_even_neighbour() {
    float[] packed = Bfloat16.pack(new float[] {1 + 0x1p-8f, -1 - 3 * 0x1p-8f});

    assertThat(Bfloat16.at(packed, 0)).isEqualTo(1f);
    assertThat(Bfloat16.at(packed, 1)).isEqualTo(-1 - 0x1p-6f);
  }

  @Test
  void the_mean_of_packed_arrays_is_that_of_their_values() {
    float[] mean = new float[3];

    Bfloat16.unpack(
        Bfloat16.mean(
            List.of(Bfloat16.pack(new float[] {1, -2, 8}), Bfloat16.pack(new float[] {3, 1, 0}))),
        0,
        mean);

    assertThat(mean).containsExactly(2, -0.5f, 4);
  }
}
