package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.hipparchus.linear.Array2DRowRealMatrix;
import org.hipparchus.linear.ArrayRealVector;
import org.hipparchus.linear.CholeskyDecomposition;
import org.hipparchus.linear.RealMatrix;
import org.hipparchus.linear.RealVector;
import org.hipparchus.stat.StatUtils;

/**
 * A smooth model of scores that ignores each decision that it can do without. It is a Gaussian
 * process with a Matérn 5/2 kernel, in whose distance each decision has a weight.
 */
final class ResponseSurface {
  private static final int STEPS = 80;
  private static final double RATE = 0.2;

  /**
   * The most points in a step of the fit, and in the test of a decision. Time grows with the cube.
   */
  private static final int BATCH = 100;

  private static final int TESTED = 250;
  private static final int MOST_DECISIONS = 30;
  private static final double LEAST_NOISE = 1e-3;

  /** The log likelihood that a decision must add, in nats. */
  private static final double PRICE = 2.5;

  private static final double INACTIVE = -1;

  private final SearchSpace space;
  private final boolean[] ordered;
  private final double[][] points;
  private final double[] scores;
  private final double[] weights;
  private int[] used;
  private double signal = 1;
  private double noise = 0.2;
  private double[] coefficients = {};

  private ResponseSurface(SearchSpace space, List<Architecture> architectures, double[] scores) {
    this.space = space;
    this.scores = StatUtils.normalize(scores);
    used =
        IntStream.range(0, space.size()).filter(step -> space.levels(step).count() > 1).toArray();
    ordered = new boolean[space.size()];
    weights = new double[space.size()];
    for (int step : used) {
      ordered[step] = space.levels(step).isOrdered();
      weights[step] = (ordered[step] ? 4.0 : 1.0) / used.length;
    }
    points = new double[scores.length][];
    for (int i = 0; i < points.length; i++) {
      points[i] = point(architectures.get(i).decisions());
    }
  }

  /** Fits a surface; empty if noise explains the scores as well. */
  static Optional<ResponseSurface> fit(
      SearchSpace space,
      List<Architecture> architectures,
      double[] scores,
      RandomGenerator random) {
    if (StatUtils.min(scores) == StatUtils.max(scores)) {
      return Optional.empty();
    }
    ResponseSurface surface = new ResponseSurface(space, architectures, scores);
    surface.learn(random);
    if (!surface.prune(surface.rows(TESTED, random))) {
      return Optional.empty();
    }
    int[] all = IntStream.range(0, scores.length).toArray();
    surface.coefficients = surface.covariance(all).getSolver().solve(surface.scores(all)).toArray();
    return Optional.of(surface);
  }

  /** Predicts the score for a level of each decision. */
  double at(int[] levels) {
    double[] point = point(levels);
    double sum = 0;
    for (int i = 0; i < points.length; i++) {
      sum += coefficients[i] * kernel(distance(point, points[i]));
    }
    return sum;
  }

  /** Whether the surface uses a decision, or one that has it as a condition. */
  boolean dependsOn(int step) {
    BitSet needed = new BitSet();
    IntStream.of(used).forEach(needed::set);
    for (int last = needed.length() - 1; last > step; last = needed.previousSetBit(last - 1)) {
      space.decisions().get(last).conditions().forEach(condition -> needed.set(condition.step()));
    }
    return needed.get(step);
  }

  /** An inactive decision stands in the middle of its values. */
  private double[] point(int[] levels) {
    boolean[] active = space.active(levels);
    double[] point = new double[levels.length];
    for (int step : used) {
      point[step] =
          active[step] ? space.levels(step).position(levels[step]) : ordered[step] ? 0.5 : INACTIVE;
    }
    return point;
  }

  private double squaredGap(int step, double one, double other) {
    if (ordered[step] || one == other) {
      return (one - other) * (one - other);
    }
    return one == INACTIVE || other == INACTIVE ? 0.5 : 1;
  }

  private double distance(double[] one, double[] other) {
    double sum = 0;
    for (int step : used) {
      sum += weights[step] * squaredGap(step, one[step], other[step]);
    }
    return Math.sqrt(5 * sum);
  }

  private double kernel(double distance) {
    return signal * (1 + distance + distance * distance / 3) * Math.exp(-distance);
  }

  private int[] rows(int most, RandomGenerator random) {
    return random.ints(0, points.length).distinct().limit(Math.min(most, points.length)).toArray();
  }

  private RealVector scores(int[] rows) {
    return new ArrayRealVector(IntStream.of(rows).mapToDouble(row -> scores[row]).toArray());
  }

  private CholeskyDecomposition covariance(int[] rows) {
    double[][] matrix = new double[rows.length][rows.length];
    for (int i = 0; i < rows.length; i++) {
      for (int j = 0; j < i; j++) {
        matrix[i][j] = kernel(distance(points[rows[i]], points[rows[j]]));
        matrix[j][i] = matrix[i][j];
      }
      matrix[i][i] = signal + noise + LEAST_NOISE;
    }
    return new CholeskyDecomposition(new Array2DRowRealMatrix(matrix, false));
  }

  /** Raises the posterior by RMSProp on the logarithms of the parameters. */
  private void learn(RandomGenerator random) {
    double[] squares = new double[weights.length + 2];
    for (int i = 0; i < STEPS; i++) {
      double[] gradient = gradient(rows(BATCH, random));
      double rate = RATE * Math.min(1, 3.0 * (STEPS - i) / STEPS);
      double[] factors = new double[squares.length];
      for (int k = 0; k < squares.length; k++) {
        squares[k] += (gradient[k] * gradient[k] - squares[k]) / Math.min(i + 1, 5);
        factors[k] = Math.exp(rate * gradient[k] / Math.sqrt(squares[k] + 1e-12));
      }
      Arrays.setAll(weights, step -> weights[step] * factors[step]);
      signal *= factors[weights.length];
      noise *= factors[weights.length + 1];
    }
  }

  /**
   * The gradient of the log posterior by the logarithms of the weights, the signal and the noise.
   */
  private double[] gradient(int[] rows) {
    RealMatrix inverse = covariance(rows).getSolver().getInverse();
    double[] solved = inverse.operate(scores(rows)).toArray();
    double[] gradient = new double[weights.length + 2];
    // the priors prefer small weights, and a signal near the variance of the scores
    for (int step : used) {
      gradient[step] = -Math.sqrt(weights[step]) / 2;
    }
    gradient[weights.length] = -Math.log(signal) / 2;
    for (int i = 0; i < rows.length; i++) {
      double[] one = points[rows[i]];
      for (int j = 0; j < i; j++) {
        double[] other = points[rows[j]];
        double pull = solved[i] * solved[j] - inverse.getEntry(i, j);
        double distance = distance(one, other);
        double slope = -pull * signal * 5 / 6 * (1 + distance) * Math.exp(-distance);
        for (int step : used) {
          gradient[step] += slope * weights[step] * squaredGap(step, one[step], other[step]);
        }
        gradient[weights.length] += pull * kernel(distance);
      }
      double own = (solved[i] * solved[i] - inverse.getEntry(i, i)) / 2;
      gradient[weights.length] += own * signal;
      gradient[weights.length + 1] += own * noise;
    }
    return gradient;
  }

  /** Drops the decisions that are not worth their price, and tells whether the rest beat noise. */
  private boolean prune(int[] rows) {
    int[] lightestFirst =
        IntStream.of(used)
            .boxed()
            .sorted(Comparator.comparingDouble(step -> weights[step]))
            .skip(Math.max(0, used.length - MOST_DECISIONS))
            .mapToInt(Integer::intValue)
            .toArray();
    used = lightestFirst;
    double likelihood = logLikelihood(rows);
    for (int step : lightestFirst) {
      int[] before = used;
      used = IntStream.of(before).filter(other -> other != step).toArray();
      double without = logLikelihood(rows);
      if (without > likelihood - PRICE) {
        likelihood = without;
      } else {
        used = before;
      }
    }
    double ofNoise =
        -rows.length * (1 + Math.log(StatUtils.sumSq(scores(rows).toArray()) / rows.length)) / 2;
    return likelihood > ofNoise + PRICE + used.length;
  }

  private double logLikelihood(int[] rows) {
    CholeskyDecomposition covariance = covariance(rows);
    RealMatrix factor = covariance.getLT();
    RealVector some = scores(rows);
    return -some.dotProduct(covariance.getSolver().solve(some)) / 2
        - IntStream.range(0, rows.length).mapToDouble(i -> Math.log(factor.getEntry(i, i))).sum();
  }
}
