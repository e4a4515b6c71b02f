package org.actornas.strategies;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.analysis.gaussian.GaussianProcess;
import org.actornas.analysis.gaussian.GaussianProcess.Prediction;
import org.actornas.analysis.gaussian.Kernel;
import org.actornas.analysis.gaussian.KernelFit;
import org.actornas.analysis.gaussian.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.strategies.predictor.Coordinates;

/**
 * Builds Gaussian processes. It fits a kernel again whenever the results have grown by a tenth, and
 * remembers the latest fits.
 */
final class Models {
  static final double USUAL_NOISE = 0.01;

  /** The largest number of results that a kernel is fitted to. */
  private static final int FITTED = 100;

  private static final int REMEMBERED = 64;
  private static final double USUAL_WEIGHT_OF_PROGRESS = 0.5;

  private record Fit(Target sample, double usualNoise) {}

  private final Coordinates coordinates;
  private final Map<Fit, Kernel> kernels = new LinkedHashMap<>(REMEMBERED, 1, true);

  /** A Gaussian process, and what it has learned. */
  record Model(Target target, GaussianProcess process) {
    Prediction predict(Points points) {
      return process.predict(target.atEnd(points));
    }

    double[] means(Points points) {
      return process.means(target.atEnd(points));
    }
  }

  Models(SearchSpace space) {
    this.coordinates = new Coordinates(space);
  }

  Points points(List<Architecture> architectures) {
    return coordinates.of(architectures);
  }

  Model of(
      List<Member> results,
      List<Architecture> running,
      Function<List<Member>, Target> target,
      double usualNoise) {
    if (kernels.size() > REMEMBERED) {
      kernels.remove(kernels.keySet().iterator().next());
    }
    Target all = target.apply(results);
    // a curve has several values
    List<Member> sample = sample(results, all.progress().isEmpty() ? FITTED : 2 * FITTED / 3);
    Kernel kernel = kernels.computeIfAbsent(new Fit(target.apply(sample), usualNoise), this::fit);
    return new Model(
        all, new GaussianProcess(kernel, all.points(coordinates, running), all.array()));
  }

  private static List<Member> sample(List<Member> results, int most) {
    int count = 1;
    while (count + 1 + count / 10 <= results.size()) {
      count += 1 + count / 10;
    }
    int all = count;
    int taken = Math.min(all, most);
    return IntStream.range(0, taken).mapToObj(i -> results.get(i * all / taken)).toList();
  }

  private Kernel fit(Fit fit) {
    Points points = fit.sample.points(coordinates, List.of());
    double[] weights =
        DoubleStream.concat(
                DoubleStream.of(coordinates.usualWeights()),
                DoubleStream.of(USUAL_WEIGHT_OF_PROGRESS))
            .limit(points.columns().length)
            .toArray();
    return KernelFit.of(new Kernel(weights, fit.usualNoise), points, fit.sample.array());
  }
}
