package org.actornas.deploy.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.search.text.Style;
import org.junit.jupiter.api.Test;

class SparklineTest {
  private static final Style UNICODE = new Style(80, false, true);

  @Test
  void the_lowest_value_is_the_lowest_block() {
    assertThat(Sparkline.of(List.of(94.0, 60.0, 40.0, 26.0), UNICODE)).isEqualTo("█▅▂▁");
    assertThat(Sparkline.of(List.of(1.0, 3.0, 5.0), Style.PLAIN)).isEqualTo("_-^");
  }

  @Test
  void an_infinite_value_is_a_gap_and_equal_values_are_flat() {
    assertThat(Sparkline.of(List.of(2.0, Double.POSITIVE_INFINITY, 2.0), UNICODE)).isEqualTo("▁ ▁");
    assertThat(Sparkline.of(List.of(), UNICODE)).isEmpty();
  }
}
