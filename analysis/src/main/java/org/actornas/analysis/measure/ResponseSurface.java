package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.analysis.gaussian.GaussianProcess;
import org.actornas.analysis.gaussian.Kernel;
import org.actornas.analysis.gaussian.KernelFit;
import org.actornas.analysis.gaussian.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.hipparchus.stat.StatUtils;

/**
 * A smooth model of scores that ignores each decision that it can do without. It is a {@link
 * GaussianProcess}.
 */
final class ResponseSurface {
  /** The most points in the fit of the kernel. Time grows with the cube. */
  private static final int FITTED = 250;

  private static final double USUAL_NOISE = 0.01;
  private static final int MOST_DECISIONS = 30;
  private static final double LEAST_NOISE = 1e-3;

  /** The log likelihood that a decision must add, in nats. */
  private static final double PRICE = 2.5;

  private final SearchSpace space;
  private final double[] weights;
  private final GaussianProcess model;

  private ResponseSurface(SearchSpace space, Kernel kernel, Points points, double[] scores) {
    this.space = space;
    this.weights = kernel.weights();
    this.model = new GaussianProcess(kernel, points, scores);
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
    double[] standard = StatUtils.normalize(scores);
    List<int[]> levels = architectures.stream().map(Architecture::decisions).toList();
    int[] rows =
        random.ints(0, scores.length).distinct().limit(Math.min(FITTED, scores.length)).toArray();
    Points some = Points.of(space, IntStream.of(rows).mapToObj(levels::get).toList());
    double[] known = IntStream.of(rows).mapToDouble(row -> standard[row]).toArray();
    double[] usual = new double[space.size()];
    Arrays.setAll(usual, step -> (space.levels(step).isOrdered() ? 1.0 : 0.25) / space.size());
    Kernel fitted = KernelFit.of(new Kernel(usual, USUAL_NOISE), some, known);
    return pruned(fitted, some, known)
        .map(kernel -> new ResponseSurface(space, kernel, Points.of(space, levels), standard));
  }

  /** Predicts the score for each of some lists of levels. */
  double[] at(List<int[]> levels) {
    return model.means(Points.of(space, levels));
  }

  /** Whether the surface uses a decision, or one that has it as a condition. */
  boolean dependsOn(int step) {
    BitSet needed = new BitSet();
    IntStream.range(0, weights.length).filter(one -> weights[one] > 0).forEach(needed::set);
    for (int last = needed.length() - 1; last > step; last = needed.previousSetBit(last - 1)) {
      space.decisions().get(last).conditions().forEach(condition -> needed.set(condition.step()));
    }
    return needed.get(step);
  }

  /** Drops the decisions that are not worth their price; empty unless the rest beat noise. */
  private static Optional<Kernel> pruned(Kernel fitted, Points points, double[] scores) {
    double[] weights = fitted.weights().clone();
    Kernel kernel = new Kernel(weights, fitted.noise() + LEAST_NOISE);
    List<Integer> lightestFirst =
        IntStream.range(0, weights.length)
            .boxed()
            .sorted(Comparator.comparingDouble(step -> weights[step]))
            .toList();
    int surplus = Math.max(0, weights.length - MOST_DECISIONS);
    lightestFirst.subList(0, surplus).forEach(step -> weights[step] = 0);
    double likelihood = new GaussianProcess(kernel, points, scores).logLikelihood();
    int used = 0;
    for (int step : lightestFirst.subList(surplus, weights.length)) {
      weights[step] = 0;
      double without = new GaussianProcess(kernel, points, scores).logLikelihood();
      if (without > likelihood - PRICE) {
        likelihood = without;
      } else {
        weights[step] = fitted.weights()[step];
        used++;
      }
    }
    double ofNoise = -(scores.length + 1) * Math.log(StatUtils.variance(scores)) / 2;
    return likelihood > ofNoise + PRICE + used ? Optional.of(kernel) : Optional.empty();
  }
}
