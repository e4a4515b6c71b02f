package org.actornas.analysis.gaussian;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class RidgeRegressionTest {
  @Test
  void the_error_of_a_point_is_that_of_a_fit_to_the_others() {
    // a line through the origin, at x = 1 and x = 2
    RidgeRegression ridge = new RidgeRegression(new double[][] {{1, 2}, {2, 4}}, 1);
    double[] weights = ridge.weights(new double[] {3, 5});

    assertThat(weights[0] + 2 * weights[1]).isCloseTo(13.0 / 6, within(1e-12));
    assertThat(ridge.leaveOneOutError(weights, 1)).isCloseTo(5 - 2 * 1.5, within(1e-12));
  }
}
