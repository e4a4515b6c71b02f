package org.actornas.protocol.trial;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberTextTest {
  @ParameterizedTest
  @CsvSource({
    "48.214, 48.21",
    "9999.99, 9999.99",
    "12345, 1.23e+04",
    "1.49e39, 1.49e+39",
    "1e300, 1.00e+300",
    "Infinity, infinite",
    "NaN, -"
  })
  void a_number_is_short_however_large_it_is(double value, String text) {
    assertThat(NumberText.decimal(value, 2)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({"-1.2345, 3, -1.235", "0.5, 1, 0.5", "-23456, 1, -2.35e+04"})
  void other_numbers_have_their_own_decimals(double value, int decimals, String text) {
    assertThat(NumberText.decimal(value, decimals)).isEqualTo(text);
  }
}
