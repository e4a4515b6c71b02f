package org.actornas.strategies;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.strategies.predictor.CostScale;
import org.hipparchus.stat.StatUtils;

/**
 * Tells bad luck from bad regions. A failure or a spike of the cost says something about an
 * architecture's neighbours only if most of them fare alike.
 */
record OutlierFilter(Models models) {
  /** Whether a trial fails is expected to be as much chance as pattern. */
  private static final double USUAL_NOISE = 1;

  /** The predicted share of outliers above which they are a pattern. */
  private static final double BAD_REGION = 0.65;

  private static final int FEWEST_FOR_SPIKES = 10;

  // A spike is this many standard deviations above its prediction, and this many times the median
  // surprise.
  private static final double LEAST_SPIKE = 2.5;
  private static final double SPIKE_OVER_MEDIAN = 6;

  /** Returns the results without the failures and spikes that follow no pattern. */
  List<Member> removedFrom(List<Member> results) {
    List<Member> complete = results.stream().filter(one -> !one.wasStopped()).toList();
    double worst =
        CostScale.worstUsual(complete.stream().mapToDouble(one -> one.cost(0)).toArray());
    Set<Member> bad = new HashSet<>(complete.stream().filter(one -> one.cost(0) > worst).toList());
    if (complete.size() == results.size()) {
      bad.addAll(spikes(results.stream().filter(one -> !bad.contains(one)).toList()));
    }
    if (bad.isEmpty() || bad.containsAll(results)) {
      return results;
    }
    Models.Model model =
        models.of(
            results,
            List.of(),
            some -> Target.of(some, one -> bad.contains(one) ? 1 : -1, UnaryOperator.identity()),
            USUAL_NOISE);
    double[] signs = model.means(models.points(model.target().known()));
    return IntStream.range(0, signs.length)
        .filter(i -> (1 + signs[i]) / 2 > BAD_REGION || !bad.contains(results.get(i)))
        .mapToObj(results::get)
        .toList();
  }

  private List<Member> spikes(List<Member> results) {
    if (results.size() < FEWEST_FOR_SPIKES) {
      return List.of();
    }
    double[] surprises =
        models
            .of(results, List.of(), some -> Target.ofCosts(some, 0), Models.USUAL_NOISE)
            .process()
            .surprises();
    double limit =
        SPIKE_OVER_MEDIAN
            * StatUtils.percentile(DoubleStream.of(surprises).map(Math::abs).toArray(), 50);
    return IntStream.range(0, surprises.length)
        .filter(i -> surprises[i] > Math.max(limit, LEAST_SPIKE))
        .mapToObj(results::get)
        .toList();
  }
}
