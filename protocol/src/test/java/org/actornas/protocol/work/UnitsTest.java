package org.actornas.protocol.work;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitsTest {
  @ParameterizedTest
  @CsvSource({
    "1.1, s, ms, 1100",
    "90, seconds, min, 1.5",
    "2, GiB, MiB, 2048",
    "1.5, GB, MB, 1500",
    "3, M, k, 3000",
    "1.2, T, G, 1200",
    "1, MJ, mJ, 1e9",
    "2, kWh, MJ, 7.2",
    "2, GFLOPs, MFLOP, 2000",
    "7, apples, apples, 7",
    "Infinity, s, ms, Infinity"
  })
  void a_value_is_converted_exactly(double value, String from, String to, double expected) {
    assertThat(Units.convert(value, from, to)).hasValue(expected);
  }

  @ParameterizedTest
  @CsvSource({"ms, MB", "M, m", "%, ''", "GMACs, GFLOPs"})
  void units_of_different_things_are_not_converted(String one, String other) {
    assertThat(Units.convert(1, one, other)).isEmpty();
    assertThat(Units.conflict("cost", one, other, "")).contains("cost", "pattern");
  }

  @Test
  void spellings_of_one_unit_are_equal() {
    assertThat(Units.areEqual("sec", "Seconds")).isTrue();
    assertThat(Units.areEqual("MB", "MiB")).isFalse();
    assertThat(Units.isKnown("epochs")).isFalse();
  }

  @Test
  void a_bound_between_two_units_asks_for_the_key_unit() {
    assertThat(Units.conflict("latency", "ms", "s", "")).contains("unit = ms", "unit = s");
  }

  @Test
  void a_quote_has_only_its_last_conversion() {
    String once = Units.quoteConverted("took 2 min", 120, "s");

    assertThat(Units.quoteConverted(once, 120_000, "ms"))
        .isEqualTo("took 2 min (read as 120000 ms)");
  }
}
