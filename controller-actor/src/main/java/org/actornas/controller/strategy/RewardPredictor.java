package org.actornas.controller.strategy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.controller.predictor.Coordinates;
import org.actornas.controller.predictor.CostScale;
import org.actornas.controller.predictor.GaussianProcess;
import org.actornas.controller.predictor.GaussianProcess.Prediction;
import org.actornas.controller.predictor.Improvement;
import org.actornas.controller.predictor.Kernel;
import org.actornas.controller.predictor.KernelFit;
import org.actornas.controller.predictor.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objectives;

/**
 * Rates architectures by their expected improvement times their chance to meet the constraints. It
 * has a Gaussian process for each objective and constraint. Ratings depend only on the arguments:
 * the fields are a cache.
 */
final class RewardPredictor {

  /** The largest number of results that the kernels are fitted to. */
  private static final int FITTED = 100;

  private final Coordinates coordinates;
  private final Objectives objectives;
  private List<Member> fitted = List.of();
  private List<Kernel> kernels = List.of();

  RewardPredictor(SearchSpace space, Objectives objectives) {
    this.coordinates = new Coordinates(space);
    this.objectives = objectives;
  }

  Function<List<Architecture>, double[]> rating(
      List<Member> results, List<Architecture> running, RandomGenerator random) {
    fit(results);
    List<Target> targets = targets(results);
    List<GaussianProcess> models =
        IntStream.range(0, targets.size())
            .mapToObj(
                i ->
                    new GaussianProcess(
                        kernels.get(i),
                        points(targets.get(i).known, running),
                        targets.get(i).values))
            .toList();
    List<double[]> filled =
        IntStream.range(0, targets.size())
            .mapToObj(
                i ->
                    targets.get(i).known.size() == results.size()
                        ? targets.get(i).values
                        : models.get(i).predict(points(results, List.of())).means())
            .toList();
    int goals = objectives.all().size();
    List<double[]> reached = new ArrayList<>(accepted(filled));
    if (!running.isEmpty()) {
      Points busy = coordinates.of(running);
      reached.addAll(accepted(models.stream().map(model -> model.predict(busy).means()).toList()));
    }
    Improvement.Measure improvement = Improvement.over(reached, random);
    return architectures -> {
      Points candidates = coordinates.of(architectures);
      List<Prediction> predicted = models.stream().map(model -> model.predict(candidates)).toList();
      double[] ratings = new double[candidates.size()];
      Arrays.setAll(ratings, i -> improvement.of(predicted, i));
      for (Prediction excess : predicted.subList(goals, predicted.size())) {
        Arrays.setAll(ratings, i -> ratings[i] + Improvement.logChance(excess, i));
      }
      return ratings;
    };
  }

  /** Fits the kernels again whenever the results have grown by a tenth. */
  private void fit(List<Member> results) {
    int count = 1;
    while (count + 1 + count / 10 <= results.size()) {
      count += 1 + count / 10;
    }
    int all = count;
    int taken = Math.min(all, FITTED);
    List<Member> sample =
        Member.compared(
            IntStream.range(0, taken).mapToObj(i -> results.get(i * all / taken)).toList(),
            objectives);
    if (!sample.equals(fitted)) {

      kernels =
          targets(sample).stream()
              .map(
                  one ->
                      KernelFit.of(
                          coordinates.usualWeights(), points(one.known, List.of()), one.values))
              .toList();
      fitted = sample;
    }
  }

  private Points points(List<Member> results, List<Architecture> running) {
    return coordinates.of(
        Stream.concat(results.stream().map(Member::architecture), running.stream()).toList());
  }

  /** What one Gaussian process learns: a scaled value for each of some results. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Target(List<Member> known, double[] values) {

    /** Leaves out the trials that were stopped before they gave this number, unless all were. */
    static Target of(
        List<Member> results, ToDoubleFunction<Member> number, UnaryOperator<double[]> scale) {
      List<Member> given =
          results.stream()
              .filter(one -> !one.wasStopped() || !Double.isNaN(number.applyAsDouble(one)))
              .toList();
      List<Member> known = given.isEmpty() ? results : given;
      return new Target(known, scale.apply(known.stream().mapToDouble(number).toArray()));
    }
  }

  /** The costs of each objective, then the excess over each constraint. */
  private List<Target> targets(List<Member> results) {
    List<Target> targets = new ArrayList<>();
    for (int i = 0; i < objectives.all().size(); i++) {
      int objective = i;
      // an early reward says only where a stopped trial ranks
      targets.add(
          objective == 0 && results.stream().anyMatch(Member::wasStopped)
              ? new Target(
                  results,
                  CostScale.normalScores(
                      results,
                      Comparator.comparingInt(Member::progress)
                          .thenComparingDouble(Member::reward)
                          .reversed()))
              : Target.of(results, one -> one.cost(objective), CostScale::compressed));
    }
    for (Constraint bounds : objectives.constraints()) {
      int number = targets.size() - 1;
      targets.add(
          Target.of(results, one -> excess(bounds, one.numbers().get(number)), CostScale::signed));
    }
    return targets;
  }

  private static double excess(Constraint bounds, float value) {
    return Math.max(value - (float) bounds.max(), (float) bounds.min() - value);
  }

  /** The costs of each point whose targets meet the constraints. */
  private List<double[]> accepted(List<double[]> targets) {
    int goals = objectives.all().size();
    return IntStream.range(0, targets.get(0).length)
        .filter(i -> targets.stream().skip(goals).allMatch(excess -> excess[i] <= 0))
        .mapToObj(i -> targets.stream().limit(goals).mapToDouble(costs -> costs[i]).toArray())
        .toList();
  }
}
