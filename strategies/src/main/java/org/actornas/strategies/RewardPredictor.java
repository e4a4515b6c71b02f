package org.actornas.strategies;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.analysis.gaussian.GaussianProcess.Prediction;
import org.actornas.analysis.gaussian.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objectives;
import org.actornas.strategies.Models.Model;
import org.actornas.strategies.predictor.CostScale;
import org.actornas.strategies.predictor.Improvement;

/**
 * Rates architectures by their expected improvement times their chance to meet the constraints. It
 * has a Gaussian process for each objective and constraint. Ratings depend only on the arguments:
 * the fields are a cache.
 */
final class RewardPredictor {

  private final Models source;
  private final Objectives objectives;

  RewardPredictor(SearchSpace space, Objectives objectives) {
    this.source = new Models(space);
    this.objectives = objectives;
  }

  Function<List<Architecture>, double[]> rating(
      List<Member> all, List<Architecture> running, RandomGenerator random) {
    List<Member> results =
        objectives.comparesAllTrials() ? new OutlierFilter(source).removedFrom(all) : all;
    List<Model> models =
        targets(results).stream()
            .map(target -> source.of(results, running, target, Models.USUAL_NOISE))
            .toList();
    int goals = objectives.all().size();
    List<double[]> reached =
        new ArrayList<>(accepted(models.stream().map(model -> filled(model, results)).toList()));

    if (!running.isEmpty()) {
      Points busy = source.points(running);
      reached.addAll(accepted(models.stream().map(model -> model.predict(busy).means()).toList()));
    }
    Improvement.Measure improvement = Improvement.over(reached, random);
    return architectures -> {
      Points candidates = source.points(architectures);
      List<Prediction> predicted = models.stream().map(model -> model.predict(candidates)).toList();
      double[] ratings = new double[candidates.size()];
      Arrays.setAll(ratings, i -> improvement.of(predicted, i));
      for (Prediction excess : predicted.subList(goals, predicted.size())) {
        Arrays.setAll(ratings, i -> ratings[i] + Improvement.logChance(excess, i));
      }
      return ratings;
    };
  }

  /** The last value of each result, predicted if some are unknown. */
  private double[] filled(Model model, List<Member> results) {
    Target target = model.target();
    return target.known().size() >= results.size()
        ? Arrays.copyOf(target.array(), results.size())
        : model.means(source.points(results.stream().map(Member::architecture).toList()));
  }

  /** The costs of each objective, then the excess over each constraint. */
  private List<Function<List<Member>, Target>> targets(List<Member> results) {
    List<Function<List<Member>, Target>> targets = new ArrayList<>();
    IntStream.range(0, objectives.all().size())
        .forEach(objective -> targets.add(some -> Target.ofCosts(some, objective)));
    if (results.stream().anyMatch(Member::wasStopped)) {
      targets.set(0, Member.haveCurves(results) ? Target::ofCurves : Target::ofRanks);
    }
    for (Constraint bounds : objectives.constraints()) {
      int number = targets.size() - 1;
      targets.add(
          some ->
              Target.of(some, one -> excess(bounds, one.numbers().get(number)), CostScale::signed));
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
