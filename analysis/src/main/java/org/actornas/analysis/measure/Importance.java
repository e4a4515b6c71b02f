package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.hipparchus.stat.StatUtils;

/**
 * How much a decision matters for an objective.
 *
 * <p>A strategy soon repeats the values of its best trials, whether they matter or not, so the
 * trials themselves would give credit to every decision. Instead, a {@link ResponseSurface} is
 * fitted to them. A decision's importance is the mean squared change of this surface when only that
 * decision of a random architecture is drawn again (Sobol's total effect).
 *
 * @param decision the index of the decision in sampling order
 * @param share from 0 to 1. The shares of all decisions add up to 1
 */
public record Importance(int decision, double share) {
  private static final int FEWEST = 10;
  private static final int MOST = 500;
  private static final int DRAWS = 500;

  /** A diverged trial is this many times further from the typical early one than the best is. */
  private static final int DIVERGED = 100;

  /** The number of first trials, which still spread over the whole space. */
  private static final int EARLY = 20;

  /**
   * Returns the importance of each decision, the largest first. The result is deterministic. It is
   * empty if the trials are too few, or do not show that any decision matters. A decision that the
   * trials never varied is left out, because they say nothing about it.
   *
   * @param objective any number that the trials report
   */
  public static List<Importance> of(
      SearchSpace space, Objectives objectives, Objective objective, List<Trial> history) {
    Map<Architecture, Double> scores = new LinkedHashMap<>();
    for (List<Trial> group : objectives.groups(history)) {
      if (!group.get(0).stage().hasOwnWeights()) {
        scores.putAll(scores(objectives, objective, group));
      }
    }
    if (scores.size() < FEWEST) {
      return List.of();
    }
    List<Map.Entry<Architecture, Double>> some = thinned(List.copyOf(scores.entrySet()));
    RandomGenerator random = new CounterRandom(1).at(CounterRandom.Purpose.PERMUTATION, 0);
    int[] varied = varied(space, scores.keySet());
    return ResponseSurface.fit(
            space,
            some.stream().map(Map.Entry::getKey).toList(),
            some.stream().mapToDouble(Map.Entry::getValue).toArray(),
            random)
        .map(surface -> shares(space, varied, surface, random))
        .orElse(List.of());
  }

  /** The decisions that had at least two values while they were active. */
  private static int[] varied(SearchSpace space, Set<Architecture> tried) {
    List<Set<Integer>> seen =
        Stream.<Set<Integer>>generate(HashSet::new).limit(space.size()).toList();
    for (Architecture one : tried) {
      boolean[] active = space.active(one.decisions());
      IntStream.range(0, active.length)
          .filter(step -> active[step])
          .forEach(step -> seen.get(step).add(one.decision(step)));
    }
    return IntStream.range(0, seen.size()).filter(step -> seen.get(step).size() > 1).toArray();
  }

  /**
   * Standardizes the costs of trials that can be compared. Diverged ones are clamped. In the main
   * objective, a stopped trial is at best as good as the worst complete one. In others it has no
   * score.
   */
  private static Map<Architecture, Double> scores(
      Objectives objectives, Objective objective, List<Trial> group) {
    boolean isMain = !objectives.others().contains(objective);
    ToDoubleFunction<Ranking.Entry> cost = entry -> objective.cost(objective.of(entry.report()));
    List<Ranking.Entry> known =
        objectives.rank(group).all().stream()
            .filter(entry -> entry.report().isComplete() || (isMain && entry.report().isPartial()))
            .filter(entry -> Double.isFinite(cost.applyAsDouble(entry)))
            .sorted(Comparator.comparingLong(Ranking.Entry::step))
            .toList();
    double worst =
        known.stream()
            .filter(entry -> entry.report().isComplete())
            .mapToDouble(cost)
            .max()
            .orElse(Double.NEGATIVE_INFINITY);
    double[] costs =
        known.stream()
            .mapToDouble(
                entry ->
                    entry.report().stopped()
                        ? Math.max(worst, cost.applyAsDouble(entry))
                        : cost.applyAsDouble(entry))
            .toArray();
    double limit = highestUsual(costs);
    double[] standard =
        StatUtils.normalize(Arrays.stream(costs).map(one -> Math.min(one, limit)).toArray());
    Map<Architecture, Double> scores = new LinkedHashMap<>();
    for (int i = 0; i < standard.length; i++) {
      if (Double.isFinite(standard[i])) {
        scores.put(known.get(i).architecture(), standard[i]);
      }
    }
    return scores;
  }

  /**
   * The highest cost that has not diverged. A higher bound would leave a cliff, which a smooth
   * surface explains with the help of idle decisions.
   */
  private static double highestUsual(double[] costs) {
    double typical = StatUtils.percentile(Arrays.stream(costs).limit(EARLY).toArray(), 50);
    double gain = typical - StatUtils.min(costs);
    return Arrays.stream(costs)
        .filter(cost -> gain == 0 || cost <= typical + DIVERGED * gain)
        .max()
        .orElse(0);
  }

  /** Keeps fewer of the late trials, which resemble each other. */
  private static <T> List<T> thinned(List<T> all) {
    int spare = Math.max(0, all.size() - MOST);
    return IntStream.range(0, all.size() - spare)
        .mapToObj(i -> all.get(i + (int) (spare * Math.pow((double) i / MOST, 4))))
        .toList();
  }

  private static List<Importance> shares(
      SearchSpace space, int[] varied, ResponseSurface surface, RandomGenerator random) {
    double[] changes = new double[space.size()];
    int[] used = Arrays.stream(varied).filter(surface::dependsOn).toArray();
    for (int draw = 0; draw < DRAWS; draw++) {
      // inactive decisions get levels too, because another decision may activate them
      int[] levels =
          space.decisions().stream().mapToInt(one -> one.levels().draw(random)).toArray();
      List<int[]> variants = new ArrayList<>(List.of(levels));
      for (int step : used) {
        int[] other = levels.clone();
        other[step] = space.levels(step).draw(random);
        variants.add(other);
      }
      double[] scores = surface.at(variants);
      for (int i = 0; i < used.length; i++) {
        changes[used[i]] += Math.pow(scores[i + 1] - scores[0], 2);
      }
    }
    double sum = StatUtils.sum(changes);
    return Arrays.stream(varied)
        .filter(step -> sum > 0)
        .mapToObj(step -> new Importance(step, changes[step] / sum))
        .sorted(Comparator.comparingDouble(Importance::share).reversed())
        .toList();
  }
}
