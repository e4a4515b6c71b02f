package org.actornas.analysis.gaussian;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GaussianProcessTest {

  private final Random random = new Random(1);
  private final double[][] columns = {random.doubles(30).toArray(), random.doubles(30).toArray()};
  private final Points points = new Points(columns);
  private final double[] costs = Arrays.stream(columns[0]).map(x -> Math.sin(6 * x)).toArray();

  @Test
  void a_fit_ignores_an_irrelevant_decision_and_predicts_the_function() {
    Kernel kernel = KernelFit.of(new Kernel(new double[] {1, 1}, 0.01), points, costs);

    assertThat(kernel.weights()[1]).isLessThan(kernel.weights()[0] / 100);
    assertThat(
            new GaussianProcess(kernel, points, costs)
                .predict(new Points(new double[][] {{0.5}, {0}}))
                .means()[0])
        .isCloseTo(Math.sin(3), within(0.01));
  }

  @Test
  void running_points_become_certain_and_keep_their_means() {
    Kernel kernel = new Kernel(new double[] {9, 9}, 1e-6);
    double[] known = Arrays.copyOf(costs, 5);
    Points first =
        new Points(new double[][] {Arrays.copyOf(columns[0], 5), Arrays.copyOf(columns[1], 5)});
    var before = new GaussianProcess(kernel, first, known).predict(points);
    var after = new GaussianProcess(kernel, points, known).predict(points);

    assertThat(after.means()).containsExactly(before.means(), within(1e-9));
    assertThat(after.deviations()[20]).isLessThan(before.deviations()[20] / 50);
  }

  @Test
  void the_quick_means_agree_and_a_spike_is_the_largest_surprise() {
    costs[7] += 5;
    GaussianProcess model =
        new GaussianProcess(new Kernel(new double[] {9, 0}, 0.1), points, costs);
    assertThat(model.means(points)).containsExactly(model.predict(points).means(), within(1e-9));
    assertThat(IntStream.range(0, 30).filter(i -> model.surprises()[i] > 3)).containsExactly(7);
  }
}
