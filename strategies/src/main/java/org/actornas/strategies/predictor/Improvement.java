package org.actornas.strategies.predictor;

import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.actornas.analysis.gaussian.GaussianProcess.Prediction;
import org.hipparchus.util.MathArrays;

/** What a search expects to gain from a result, given the costs that it has reached. */
public final class Improvement {

  private static final int PROBES = 128;

  private Improvement() {}

  /** The logarithm of the expected gain of the point at an index. */
  @FunctionalInterface
  public interface Measure {
    double of(List<Prediction> objectives, int index);
  }

  /**
   * Measures the gain over the best cost, or with several objectives over the front.
   *
   * @param reached the costs of the results that meet the constraints, each [objectives]
   */
  public static Measure over(List<double[]> reached, RandomGenerator random) {
    if (reached.isEmpty()) {
      return (objectives, index) -> 0;
    }
    if (reached.get(0).length > 1) {
      return ofHypervolume(reached, random);
    }
    double best = reached.stream().mapToDouble(costs -> costs[0]).min().orElseThrow();
    // A fitted model is too sure of itself. Doubting it half of the time leads out of local optima.
    double doubt = 1 + random.nextInt(2);
    return (objectives, index) -> {
      double deviation = doubt * objectives.get(0).deviations()[index];
      return StrictMath.log(deviation)
          + logExcess((best - objectives.get(0).means()[index]) / deviation);
    };
  }

  /** Costs just beyond the front, and the volume that they stand for. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Probe(double[] costs, double volume) {}

  /**
   * The expected gain in hypervolume is the probability of dominating a point, integrated over the
   * points that nothing dominates yet. Random rays from the worst costs sample these points.
   */
  private static Measure ofHypervolume(List<double[]> reached, RandomGenerator random) {
    double[] worst = new double[reached.get(0).length];
    Arrays.setAll(
        worst, i -> 0.5 + reached.stream().mapToDouble(costs -> costs[i]).max().orElseThrow());
    List<Probe> probes =
        Stream.generate(() -> probe(reached, worst, random)).limit(PROBES).toList();
    return (objectives, index) -> {
      double gain = Double.MIN_NORMAL;
      for (Probe probe : probes) {
        double volume = probe.volume;
        for (int i = 0; i < worst.length && volume > 0; i++) {
          Prediction one = objectives.get(i);
          double z = (probe.costs[i] - one.means()[index]) / one.deviations()[index];
          volume *= z < -6 ? 0 : z > 3 ? 1 : below(z);
        }
        gain += volume;
      }
      return StrictMath.log(gain);
    };
  }

  private static Probe probe(List<double[]> reached, double[] worst, RandomGenerator random) {
    double[] ray = new double[worst.length];
    Arrays.setAll(ray, i -> 1e-9 - StrictMath.log(1 - random.nextFloat()));
    double[] direction = MathArrays.normalizeArray(ray, 1); // uniform on the simplex
    double front = 0;
    for (double[] costs : reached) {
      double length = Double.POSITIVE_INFINITY;
      for (int i = 0; i < worst.length; i++) {
        length = Math.min(length, (worst[i] - costs[i]) / direction[i]);
      }
      front = Math.max(front, length);
    }
    double beyond = front * 0.3 * StrictMath.pow(0.01, random.nextFloat());
    double length = front + beyond;
    Arrays.setAll(ray, i -> worst[i] - length * direction[i]);
    return new Probe(ray, beyond * StrictMath.pow(length, worst.length - 1.0));
  }

  /** The logarithm of the probability that the value of a point is not above 0. */
  public static double logChance(Prediction prediction, int index) {
    double z = -prediction.means()[index] / prediction.deviations()[index];
    return z < -5 ? logDensity(z) - StrictMath.log(-z) : StrictMath.log(below(z));
  }

  /**
   * log E[max(0, z + X)] for a standard normal X. The tail has its own form, which cannot
   * underflow.
   */
  static double logExcess(double z) {
    return z < -4
        ? logDensity(z) - StrictMath.log(z * z + 3)
        : StrictMath.log(z * below(z) + StrictMath.exp(logDensity(z)));
  }

  private static double logDensity(double z) {
    return -z * z / 2 - 0.9189385332046727;
  }

  /**
   * The standard normal distribution function (Abramowitz &amp; Stegun, 26.2.17), which needs no
   * iteration.
   */
  static double below(double z) {
    double t = 1 / (1 + 0.2316419 * Math.abs(z));
    double tail =
        StrictMath.exp(logDensity(z))
            * t
            * (0.319381530
                + t * (-0.356563782 + t * (1.781477937 + t * (-1.821255978 + t * 1.330274429))));
    return z < 0 ? tail : 1 - tail;
  }
}
