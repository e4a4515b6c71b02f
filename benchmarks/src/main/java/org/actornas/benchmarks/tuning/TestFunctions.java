package org.actornas.benchmarks.tuning;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.hipparchus.stat.StatUtils;

/** Functions of ranges, each shifted so that its minimum is 0. */
final class TestFunctions {

  // the constants of Hartmann-6 (Dixon and Szego, 1978)
  private static final double[] DEPTHS = {1, 1.2, 3, 3.2};
  private static final double[][] SLOPES = {
    {10, 3, 17, 3.5, 1.7, 8},
    {0.05, 10, 17, 0.1, 8, 14},
    {3, 3.5, 1.7, 10, 17, 8},
    {17, 8, 0.05, 10, 0.1, 14}
  };
  private static final double[][] CENTRES = {
    {1312, 1696, 5569, 124, 8283, 5886},
    {2329, 4135, 8307, 3736, 1004, 9991},
    {2348, 1451, 3522, 2883, 3047, 6650},
    {4047, 8828, 8732, 5743, 1091, 381}
  };

  static final TuningTask BRANIN =
      task("Branin", TestFunctions::branin, List.of(real("x", -5, 10), real("y", 0, 15)));

  static final TuningTask HARTMANN =
      task(
          "Hartmann-6",
          TestFunctions::hartmann,
          IntStream.range(0, 6).mapToObj(i -> real("x" + i, 0, 1)).toList());

  static final TuningTask MIXED =
      task(
          "mixed",
          TestFunctions::mixed,
          List.of(
              new Decision("optimizer", List.of("adam", "sgd", "rmsprop")),
              new Decision("lr", NumberRange.real(1e-5, 1, true), List.of()),
              new Decision(
                  "momentum",
                  NumberRange.real(0, 0.99, false),
                  List.of(new Condition(0, Set.of(1)))),
              new Decision("layers", List.of(1, 2, 3, 4, 5, 6)),
              new Decision("width", NumberRange.integer(8, 1024, true), List.of()),
              new Decision(
                  "dropout",
                  NumberRange.real(0, 0.6, false),
                  List.of(new Condition(3, Set.of(2, 3, 4, 5)))),
              new Decision("activation", List.of("tanh", "relu", "gelu"))));

  private TestFunctions() {}

  /** A function of the distances from an optimum, which moves with the seed. */
  static TuningTask around(int seed, int size, ToDoubleFunction<double[]> shape) {
    double[] optimum = new SplittableRandom(seed).doubles(size, 0.15, 0.85).toArray();
    return task(
        "",
        values ->
            shape.applyAsDouble(
                IntStream.range(0, size)
                    .mapToDouble(i -> get(values, "x" + i) - optimum[i])
                    .toArray()),
        IntStream.range(0, size).mapToObj(i -> real("x" + i, 0, 1)).toList());
  }

  static double bowl(double[] z) {
    return 10 * StatUtils.sumSq(z);
  }

  static double ackley(double[] z) {
    double waves = Arrays.stream(z).map(one -> Math.cos(40 * Math.PI * one)).sum() / z.length;
    return 20
        + Math.E
        - 20 * Math.exp(-4 * Math.sqrt(StatUtils.sumSq(z) / z.length))
        - Math.exp(waves);
  }

  /** Schwefel's ridge, a valley that follows no axis. */
  static double valley(double[] z) {
    return 10
        * IntStream.rangeClosed(1, z.length).mapToDouble(i -> square(StatUtils.sum(z, 0, i))).sum();
  }

  // The next four have their usual domains' widths, around the optimum.

  static double levy(double[] z) {
    double[] w = Arrays.stream(z).map(one -> 5 * one).toArray();
    double last = w[w.length - 1];
    return square(Math.sin(Math.PI * w[0]))
        + Arrays.stream(w, 0, w.length - 1)
            .map(one -> square(one) * (1 + 10 * square(Math.sin(Math.PI * one + 1))))
            .sum()
        + square(last) * (1 + square(Math.sin(2 * Math.PI * last)));
  }

  static double rosenbrock(double[] z) {
    double[] x = Arrays.stream(z).map(one -> 1 + 4.096 * one).toArray();
    return IntStream.range(1, x.length)
        .mapToDouble(i -> 100 * square(x[i] - square(x[i - 1])) + square(x[i - 1] - 1))
        .sum();
  }

  static double rastrigin(double[] z) {
    return Arrays.stream(z)
        .map(one -> 10.24 * one)
        .map(x -> x * x + 10 - 10 * Math.cos(2 * Math.PI * x))
        .sum();
  }

  static double styblinskiTang(double[] z) {
    return Arrays.stream(z)
        .map(one -> 10 * one - 2.903534027771178)
        .map(x -> (square(x * x) - 16 * x * x + 5 * x) / 2 + 39.16616570377142)
        .sum();
  }

  private static TuningTask task(
      String name, ToDoubleFunction<Map<String, Object>> cost, List<Decision> decisions) {
    return new TuningTask(
        name,
        new SearchSpace(decisions),
        values -> new double[] {cost.applyAsDouble(values)},
        List.of());
  }

  static Decision real(String name, double min, double max) {
    return new Decision(name, NumberRange.real(min, max, false), List.of());
  }

  static double get(Map<String, Object> values, String name) {
    return Double.parseDouble(String.valueOf(values.get(name)));
  }

  private static double square(double x) {
    return x * x;
  }

  private static double branin(Map<String, Object> values) {
    double x = get(values, "x");
    return square(get(values, "y") - 5.1 * square(x / (2 * Math.PI)) + 5 * x / Math.PI - 6)
        + 10 * (1 - 1 / (8 * Math.PI)) * (Math.cos(x) + 1);
  }

  private static double hartmann(Map<String, Object> values) {
    double cost = 3.3223680114;
    for (int i = 0; i < DEPTHS.length; i++) {
      double distance = 0;
      for (int j = 0; j < 6; j++) {
        distance += SLOPES[i][j] * square(get(values, "x" + j) - CENTRES[i][j] / 1e4);
      }
      cost -= DEPTHS[i] * Math.exp(-distance);
    }
    return cost;
  }

  /** Imitates a training: the best rate depends on the optimizer, and only a tuned SGD wins. */
  private static double mixed(Map<String, Object> values) {
    int optimizer = List.<Object>of("sgd", "adam", "rmsprop").indexOf(values.get("optimizer"));
    double layers = get(values, "layers");
    return 0.1 * optimizer
        + 0.5
            * Math.log1p(
                square(Math.log10(get(values, "lr")) - new double[] {-1.3, -3, -3.5}[optimizer]))
        + (optimizer == 0 ? square(get(values, "momentum") - 0.85) : 0)
        + 0.02 * square(layers - 4)
        + 0.05 * square(Math.log(layers * get(values, "width") / 800))
        + (layers >= 3 ? 2 * square(get(values, "dropout") - 0.2) : 0)
        + 0.06 * List.<Object>of("gelu", "relu", "tanh").indexOf(values.get("activation"));
  }
}
