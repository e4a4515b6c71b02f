package org.actornas.protocol.weights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class Int4QuantizerTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 8, 9, 128, 129, 1000})
  void a_number_is_off_by_at_most_a_fourteenth_of_the_largest_in_its_row(int columns) {
    Int4Quantizer format = new Int4Quantizer(columns);
    SplittableRandom random = new SplittableRandom(columns);
    float[] packed = new float[(int) format.packedLength(3 * columns)];
    float[] block = new float[3 * columns];
    for (int row = 0; row < 3; row++) {
      double largest = Math.pow(1000, -row); // a rare word's row keeps its own scale
      float[] values = new float[columns];
      for (int i = 0; i < columns; i++) {
        values[i] = (float) random.nextDouble(-largest, largest);
      }

      format.packRow(values, packed, row);
      format.addRow(packed, row, 2, block);
      double square = 4 * format.square(packed, row);

      double expected = 0;
      for (int i = 0; i < columns; i++) {
        float read = block[row * columns + i];
        assertThat(read / 2.0).isCloseTo(values[i], within(largest / 14));
        expected += (double) read * read;
      }
      assertThat(square).isCloseTo(expected, within(1e-5 * expected));
    }
    for (float each : packed) {
      assertThat(each).isNotNaN();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void a_row_of_16_bits_is_read_from_any_index(int columns) {
    float[] all = {1, 2, 3, 4, 5, 6, 7};
    for (int from = 0; from + columns <= all.length; from++) {
      float[] row = new float[columns];

      Bfloat16.unpack(Bfloat16.pack(all), from, row);

      assertThat(row).containsExactly(Arrays.copyOfRange(all, from, from + columns));
    }
  }

  @Test
  void a_long_row_takes_a_little_more_than_four_bits_per_number() {
    assertThat(Float.SIZE * new Int4Quantizer(1024).packedLength(2048) / 2048.0).isEqualTo(4.25);
  }

  @ParameterizedTest
  @ValueSource(floats = {0, Float.MIN_VALUE, 1e-38f})
  void a_row_without_a_change_adds_nothing(float value) {
    Int4Quantizer format = new Int4Quantizer(9);
    float[] values = new float[9];
    Arrays.fill(values, value);
    float[] packed = new float[(int) format.packedLength(9)];
    float[] block = new float[9];

    format.packRow(values, packed, 0);

    format.addRow(packed, 0, 1, block);

    assertThat(format.square(packed, 0)).isZero();
    assertThat(block).containsOnly(0);
  }
}
