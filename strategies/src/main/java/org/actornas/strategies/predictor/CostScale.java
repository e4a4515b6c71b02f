package org.actornas.strategies.predictor;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import org.hipparchus.distribution.continuous.NormalDistribution;
import org.hipparchus.stat.StatUtils;
import org.hipparchus.util.FastMath;

/** Brings numbers of any magnitude to a scale on which a Gaussian process can predict them. */
public final class CostScale {

  private static final NormalDistribution NORMAL = new NormalDistribution();

  /** A bad cost has diverged if it is this many times as far from the best as the one before. */
  private static final double LEAP = 20;

  private CostScale() {}

  /** The standard normal quantile of each element's rank. Equal elements have equal scores. */
  public static <T> double[] normalScores(List<T> elements, Comparator<T> ascending) {
    Map<T, Double> scores = new TreeMap<>(ascending);
    elements.forEach(one -> scores.merge(one, 1.0, Double::sum));
    double below = 0;
    for (Map.Entry<T, Double> equal : scores.entrySet()) {
      double count = equal.getValue();
      equal.setValue(NORMAL.inverseCumulativeProbability((below + count / 2) / elements.size()));
      below += count;
    }
    return elements.stream().mapToDouble(one -> scores.getOrDefault(one, 0.0)).toArray();
  }

  /**
   * Keeps the shape of good costs and compresses bad ones, so that a diverged training hides
   * nothing. A cost that is not finite or beyond a leap counts as slightly worse than all others.
   */
  public static double[] compressed(double[] costs) {
    double[] finite = distinct(costs);
    if (finite.length < 2) {
      return normalScores(Arrays.stream(costs).boxed().toList(), Double::compare);
    }
    double unit = finite[finite.length / 2] - finite[0];
    DoubleUnaryOperator scale = cost -> StrictMath.log1p((cost - finite[0]) / unit);
    double worst = worstUsual(costs);
    double failed = 1.1 * scale.applyAsDouble(worst);
    return StatUtils.normalize(
        Arrays.stream(costs)
            .map(
                cost -> Double.isFinite(cost) && cost <= worst ? scale.applyAsDouble(cost) : failed)
            .toArray());
  }

  /**
   * Compresses large magnitudes, and keeps the signs. A value that is not finite counts as high.
   */
  public static double[] signed(double[] values) {
    double[] sizes =
        Arrays.stream(values)
            .map(Math::abs)
            .filter(size -> size > 0 && Double.isFinite(size))
            .sorted()
            .toArray();
    double unit = sizes.length == 0 ? 1 : sizes[sizes.length / 2];
    return Arrays.stream(values)
        .map(value -> Double.isFinite(value) ? FastMath.asinh(value / unit) : 1)
        .toArray();
  }

  /** The highest cost that is not beyond a leap. */
  public static double worstUsual(double[] costs) {
    double[] finite = distinct(costs);
    int last = finite.length / 2;
    while (last + 1 < finite.length
        && finite[last + 1] - finite[0] < LEAP * (finite[last] - finite[0])) {
      last++;
    }
    return finite.length == 0 ? Double.MAX_VALUE : finite[last];
  }

  private static double[] distinct(double[] costs) {
    return Arrays.stream(costs)
        .filter(Double::isFinite)
        .map(cost -> cost == 0 ? 0 : cost) // -0.0 would be distinct
        .distinct()
        .sorted()
        .toArray();
  }
}
