package org.actornas.strategies.steering;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.actornas.analysis.gaussian.RidgeRegression;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Costs that are fitted to trials. Each choice adds to the cost, or multiplies it, whichever
 * predicts a left-out trial better. Ordered choices also have a slope, which reaches those that no
 * trial had.
 */
final class CostFit {
  /** The penalties for costs that have exactly this form, and for all others. */
  private static final double[] PENALTIES = {1e-6, 0.3};

  /**
   * The expected effect of an ordered decision from end to end, as a multiple of a choice's own.
   */
  private static final double SLOPE = 6;

  /** The choice of each decision, or -1 if it is inactive, and its centred position in an order. */
  private static final class Features {
    final int[] choices;
    final double[] positions;

    Features(SearchSpace space, Architecture architecture) {
      choices = architecture.decisions();
      positions = new double[choices.length];
      boolean[] active = space.active(choices);
      for (int step = 0; step < choices.length; step++) {
        Levels levels = space.levels(step);
        if (active[step] && levels.isOrdered()) {
          positions[step] = SLOPE * (levels.position(choices[step]) - 0.5);
        }
        choices[step] = active[step] ? levels.choice(choices[step]) : -1;
      }
    }

    double times(Features other) {
      double sum = 0;
      for (int step = 0; step < choices.length; step++) {
        sum +=
            positions[step] * other.positions[step]
                + (choices[step] == other.choices[step] ? 1 : 0);
      }
      return sum;
    }
  }

  private final SearchSpace space;
  private final boolean multiplies;
  private final double mean;
  private final double[][] effects;
  private final double[] slopes;
  private double error;

  static CostFit to(SearchSpace space, List<Architecture> trials, double[] costs) {
    List<Features> points = trials.stream().map(one -> new Features(space, one)).toList();
    double[][] kernel = new double[costs.length][costs.length];
    for (int i = 0; i < costs.length; i++) {
      for (int j = i; j < costs.length; j++) {
        kernel[i][j] = points.get(i).times(points.get(j));
      }
    }
    List<CostFit> fits = new ArrayList<>();
    for (double penalty : PENALTIES) {
      RidgeRegression ridge = new RidgeRegression(kernel, penalty);
      fits.add(new CostFit(space, points, costs, ridge, false));
      if (Arrays.stream(costs).allMatch(cost -> cost > 0)) {
        fits.add(new CostFit(space, points, costs, ridge, true));
      }
    }
    return fits.stream().min(Comparator.comparingDouble(fit -> fit.error)).orElseThrow();
  }

  private CostFit(
      SearchSpace space,
      List<Features> points,
      double[] costs,
      RidgeRegression ridge,
      boolean multiplies) {
    this.space = space;
    this.multiplies = multiplies;
    double[] targets = multiplies ? Arrays.stream(costs).map(StrictMath::log).toArray() : costs;
    mean = Arrays.stream(targets).average().orElseThrow();
    double[] weights = ridge.weights(Arrays.stream(targets).map(one -> one - mean).toArray());
    slopes = new double[space.size()];
    effects = new double[space.size()][];
    Arrays.setAll(effects, step -> new double[space.choices(step) + 1]);
    for (int i = 0; i < costs.length; i++) {
      for (int step = 0; step < slopes.length; step++) {
        effects[step][points.get(i).choices[step] + 1] += weights[i];
        slopes[step] += weights[i] * points.get(i).positions[step];
      }
      error += Math.abs(cost(targets[i] - ridge.leaveOneOutError(weights, i)) - costs[i]);
    }
  }

  double of(Architecture architecture) {
    Features point = new Features(space, architecture);
    double sum = mean;
    for (int step = 0; step < slopes.length; step++) {
      sum += effects[step][point.choices[step] + 1] + slopes[step] * point.positions[step];
    }
    return cost(sum);
  }

  private double cost(double target) {
    return multiplies ? StrictMath.exp(target) : target;
  }
}
