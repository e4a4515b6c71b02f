package org.actornas.benchmarks.tuning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TuningTaskTest {

  @Test
  void the_functions_are_zero_at_their_known_minima() {
    assertThat(TestFunctions.BRANIN.function().apply(Map.of("x", Math.PI, "y", 2.275))[0])
        .isBetween(0.0, 1e-9);
    assertThat(
            TestFunctions.HARTMANN.function()
                .apply(
                    Map.of(
                        "x0", 0.20169, "x1", 0.150011, "x2", 0.476874, "x3", 0.275332, "x4",
                        0.311652, "x5", 0.6573))[0])
        .isBetween(-1e-9, 1e-8);
  }

  @Test
  void the_held_out_functions_are_zero_at_the_optimum_and_have_known_values_beside_it() {
    double[] optimum = {0, 0};
    assertThat(
            DoubleStream.of(
                    TestFunctions.levy(optimum),
                    TestFunctions.rosenbrock(optimum),
                    TestFunctions.rastrigin(optimum),
                    TestFunctions.styblinskiTang(optimum))
                .map(Math::abs)
                .max()
                .orElseThrow())
        .isLessThan(1e-9);
    // at the origin of the usual coordinates, and for Rastrigin at (1, 1)
    assertThat(TestFunctions.levy(new double[] {-0.05, -0.05})).isCloseTo(0.715844, within(1e-5));
    assertThat(TestFunctions.rosenbrock(new double[] {-1 / 4.096, -1 / 4.096}))
        .isCloseTo(1, within(1e-9));
    assertThat(TestFunctions.rastrigin(new double[] {1 / 10.24, 1 / 10.24}))
        .isCloseTo(2, within(1e-9));
    assertThat(TestFunctions.styblinskiTang(new double[] {0.2903534, 0.2903534}))
        .isCloseTo(78.3323, within(1e-3));
  }

  @Test
  void a_table_measures_shares_and_hypervolumes(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("t.csv"), "w,reward,flops\n1,2,1\n2,4,3\n4,0,5\n8,2,4\n");
    TuningTask table = TuningTask.table(file, "flops").orElseThrow();
    List<double[]> found = List.of(table.function().apply(Map.of("w", 1)));

    assertThat(table.shortfall(found)).isEqualTo(25);
    assertThat(table.hypervolume(found)).isCloseTo(100 * 8 / 12.0, within(1e-9));
    assertThat(TuningTask.table(file, "params")).isEmpty();
  }
}
