package org.actornas.strategies.predictor;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.gaussian.GaussianProcess;
import org.actornas.analysis.gaussian.Kernel;
import org.actornas.analysis.gaussian.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.hipparchus.stat.StatUtils;
import org.hipparchus.util.MathArrays;

/**
 * Refines a long search as an evolution strategy does: it draws from the normal distribution of the
 * best results. Their mean evens out ripples and noise. Their spread shrinks as the search closes
 * in, and gives the scale of a local model that picks among the draws.
 */
public final class Recombination {
  /** The number of results that give the distribution. */
  public static final int PARENTS = 40;

  private static final int DRAWS = 16;

  /** The part of a move that is independent in each decision, so that no direction dies out. */
  private static final double JITTER = 0.3;

  private static final double NOISE = 0.001;

  private final SearchSpace space;
  private final List<Architecture> bestFirst;
  private final Points points;

  /**
   * The share of each parent in each decision, [D, parents]. All are 0 if a decision has no mean.
   */
  private final double[][] shares;

  /**
   * @param bestFirst the results for the local model, at least {@link #PARENTS}
   */
  public Recombination(SearchSpace space, List<Architecture> bestFirst) {
    this.space = space;
    this.bestFirst = bestFirst;
    this.points = points(space, bestFirst);
    this.shares = new double[space.size()][PARENTS];
    for (int i = 0; i < PARENTS; i++) {
      boolean[] active = space.active(bestFirst.get(i).decisions());
      double share = StrictMath.log((PARENTS + 0.5) / (i + 1));
      for (int step = 0; step < active.length; step++) {
        shares[step][i] = active[step] && space.levels(step).isOrdered() ? share : 0;
      }
    }
    Arrays.setAll(
        shares,
        step ->
            StatUtils.sum(shares[step]) > 0
                ? MathArrays.normalizeArray(shares[step], 1)
                : shares[step]);
  }

  private static Points points(SearchSpace space, List<Architecture> all) {
    return Points.of(space, all.stream().map(Architecture::decisions).toList());
  }

  /**
   * Returns the most promising of some draws; empty if none is new.
   *
   * @param costs a scaled cost for each result
   */
  public Optional<Architecture> next(
      double[] costs, Predicate<Architecture> isNew, RandomGenerator random) {
    List<Architecture> draws =
        Stream.generate(() -> draw(random)).limit(DRAWS).filter(isNew).toList();
    double[] weights =
        Arrays.stream(points.columns())
            .mapToDouble(
                column -> 0.1 / space.size() / (1e-18 + StatUtils.variance(column, 0, PARENTS)))
            .toArray();
    double[] means =
        new GaussianProcess(new Kernel(weights, NOISE), points, costs).means(points(space, draws));
    return IntStream.range(0, means.length)
        .boxed()
        .min(Comparator.comparingDouble(i -> means[i]))
        .map(draws::get);
  }

  /** Decisions without a mean are those of one parent. */
  private Architecture draw(RandomGenerator random) {
    int[] values = bestFirst.get(random.nextInt(1 + random.nextInt(PARENTS))).decisions();
    double[] pulls = DoubleStream.generate(() -> noise(random)).limit(PARENTS).toArray();
    double width = StrictMath.exp(0.3 * noise(random));
    for (int step = 0; step < values.length; step++) {
      if (StatUtils.sum(shares[step]) > 0) {
        double[] positions = Arrays.copyOf(points.columns()[step], PARENTS);
        double mean = MathArrays.linearCombination(shares[step], positions);
        double move = 0;
        for (int i = 0; i < PARENTS; i++) {
          move +=
              Math.sqrt(shares[step][i])
                  * (positions[i] - mean)
                  * (pulls[i] + JITTER * noise(random));
        }
        values[step] = space.levels(step).level(mean + width * move);
      }
    }
    return space.architecture(values);
  }

  /** A uniform number with mean 0 and variance 1. */
  private static double noise(RandomGenerator random) {
    return Math.sqrt(12) * (random.nextFloat() - 0.5);
  }
}
