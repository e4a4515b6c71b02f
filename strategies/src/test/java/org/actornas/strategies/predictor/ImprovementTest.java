package org.actornas.strategies.predictor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImprovementTest {
  @ParameterizedTest
  @CsvSource({"2, 0.6974", "0, -0.9189", "-3, -7.8697", "-10, -55.553"})
  void the_expected_improvement_is_right_far_into_the_tail(double z, double logarithm) {
    assertThat(Improvement.logExcess(z)).isCloseTo(logarithm, within(0.002));
  }
}
