package org.actornas.strategies;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.gaussian.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.strategies.predictor.Coordinates;
import org.actornas.strategies.predictor.CostScale;

/**
 * What one Gaussian process learns: a scaled value for each of some architectures.
 *
 * @param progress how far the training had got at each value, from 0 to 1; empty if all values are
 *     final
 */
record Target(List<Architecture> known, List<Double> values, List<Double> progress) {
  /**
   * The number of rungs that count besides a trial's last value. It bounds the cost of a proposal.
   */
  private static final int EARLY_RUNGS = 2;

  private record Reading(Architecture architecture, double progress, double cost) {}

  private static Target of(List<Member> results, double[] values) {
    return new Target(
        results.stream().map(Member::architecture).toList(),
        DoubleStream.of(values).boxed().toList(),
        List.of());
  }

  /** Leaves out the trials that were stopped before they gave this number, unless all were. */
  static Target of(
      List<Member> results, ToDoubleFunction<Member> number, UnaryOperator<double[]> scale) {
    List<Member> given =
        results.stream()
            .filter(one -> !one.wasStopped() || !Double.isNaN(number.applyAsDouble(one)))
            .toList();
    List<Member> known = given.isEmpty() ? results : given;
    return of(known, scale.apply(known.stream().mapToDouble(number).toArray()));
  }

  static Target ofCosts(List<Member> results, int objective) {
    return of(results, one -> one.cost(objective), CostScale::compressed);
  }

  /** Without curves, an early reward says only where a stopped trial ranks. */
  static Target ofRanks(List<Member> results) {
    return of(
        results,
        CostScale.normalScores(
            results,
            Comparator.comparingInt(Member::progress)
                .thenComparingDouble(Member::reward)
                .reversed()));
  }

  /**
   * The main objective along each curve, from which a model learns where slow starters end. The
   * last values of the trials come first.
   */
  static Target ofCurves(List<Member> results) {
    int rungs =
        results.stream()
            .mapToInt(one -> Math.max(one.early().size(), one.stoppedAfter() + 1))
            .reduce(1, Math::max);
    ToIntFunction<Member> last = one -> one.wasStopped() ? one.stoppedAfter() : rungs;
    List<Reading> readings = new ArrayList<>();
    results.forEach(
        one ->
            readings.add(
                new Reading(
                    one.architecture(), (double) last.applyAsInt(one) / rungs, one.cost(0))));
    for (Member one : results) {
      IntStream.range(0, last.applyAsInt(one))
          .filter(rung -> !Float.isNaN(one.rewardAt(rung)))
          .limit(EARLY_RUNGS)
          .forEach(
              rung ->
                  readings.add(
                      new Reading(one.architecture(), (double) rung / rungs, -one.rewardAt(rung))));
    }
    // ranks show the small differences on a plateau, and sizes show how much a training gains
    double[] ranks = CostScale.normalScores(readings, Comparator.comparingDouble(Reading::cost));
    double[] sizes = CostScale.compressed(readings.stream().mapToDouble(Reading::cost).toArray());
    return new Target(
        readings.stream().map(Reading::architecture).toList(),
        IntStream.range(0, ranks.length).mapToObj(i -> (ranks[i] + sizes[i]) / 2).toList(),
        readings.stream().map(Reading::progress).toList());
  }

  double[] array() {
    return values.stream().mapToDouble(Double::doubleValue).toArray();
  }

  /** The points of the known architectures, then of others at the end of their training. */
  Points points(Coordinates coordinates, List<Architecture> others) {
    Points all = coordinates.of(Stream.concat(known.stream(), others.stream()).toList());
    return progress.isEmpty() ? all : all.with(i -> i < progress.size() ? progress.get(i) : 1);
  }

  /** Places architectures at the end of their training. */
  Points atEnd(Points points) {
    return progress.isEmpty() ? points : points.with(i -> 1);
  }
}
