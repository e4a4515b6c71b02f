package org.actornas.analysis.measure;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.work.Report;
import org.hipparchus.distribution.continuous.TDistribution;
import org.hipparchus.stat.StatUtils;

/**
 * Estimates how one choice affects the score of an architecture. The result is only a correlation:
 * the choice can look good because it often occurs together with another choice that is good. The
 * effects of a decision are centred: weighted by their numbers of architectures, they cancel out.
 *
 * @param decision the index of the decision in sampling order
 * @param choice the index of the choice within the decision
 * @param cells the number of distinct architectures with the choice
 * @param effect how much the architectures with this choice differ from the mean score. The
 *     difference is absolute for rewards. It is relative for perplexities, so -0.03 means 3 % lower
 * @param low the lower end of the 95 % confidence interval
 * @param high the upper end of the 95 % confidence interval
 */
public record ChoiceEffect(
    int decision, int choice, int cells, double effect, double low, double high) {
  /** The minimum number of cells for a useful confidence interval. */
  private static final int ENOUGH = 5;

  private static final double UPPER_QUANTILE = 0.975;

  /**
   * Computes the effect on the reward for each choice that occurs in enough architectures. The
   * choice with the strongest evidence comes first. The baseline is the mean reward of all
   * architectures to which the decision applies. Extremely low rewards are clamped. Otherwise, a
   * few training runs that diverged would hide all other effects.
   *
   * <p>An early reward says nothing about the final one, so an architecture that was stopped counts
   * as the worst complete one. Leaving it out would flatter the choices that are often stopped.
   *
   * @param results the result of each distinct architecture. Failed ones are left out
   */
  public static List<ChoiceEffect> onRewards(SearchSpace space, List<Ranking.Entry> results) {
    double[] complete =
        results.stream()
            .map(Ranking.Entry::report)
            .filter(Report::isComplete)
            .mapToDouble(Report::reward)
            .toArray();
    if (complete.length == 0) {
      return List.of();
    }
    double lowest = Math.max(StatUtils.min(complete), lowestUsual(complete));
    Map<Architecture, Double> rewards = new LinkedHashMap<>();
    for (Ranking.Entry result : results) {
      Report report = result.report();
      if (!report.hasFailed()) {
        rewards.put(
            result.architecture(), report.stopped() ? lowest : Math.max(report.reward(), lowest));
      }
    }
    return effects(space, rewards, difference -> difference);
  }

  /**
   * The lower bound for clamping rewards: the lower quartile minus three times the interquartile
   * range. There is no bound if the quartiles are equal.
   */
  private static double lowestUsual(double[] values) {
    double lower = StatUtils.percentile(values, 25);
    double distance = StatUtils.percentile(values, 75) - lower;
    return distance > 0 ? lower - 3 * distance : Double.NEGATIVE_INFINITY;
  }

  /**
   * Computes the effect on the perplexity for each choice that occurs in enough cells. The choice
   * with the strongest evidence comes first. Cells are compared with the mean of their group.
   *
   * @param space the search space of the cells. It must have no conditional decisions
   * @param groups the cells, grouped by when they were evaluated. Perplexities are compared only
   *     within a group, because the shared weights improve during a search.
   */
  public static List<ChoiceEffect> of(SearchSpace space, List<List<Candidate>> groups) {
    Map<Architecture, Double> differences =
        groups.stream()
            .flatMap(ChoiceEffect::differences)
            .collect(
                groupingBy(
                    Difference::cell, LinkedHashMap::new, averagingDouble(Difference::value)));
    return effects(space, differences, Math::expm1);
  }

  /**
   * An effect and its size in half-widths of its interval. The evidence is a float, so that the two
   * choices of a decision, which mirror each other, have the same.
   */
  private record Tested(ChoiceEffect effect, float evidence) {}

  /**
   * @param scores the score of each distinct architecture
   * @param scale a function that converts a difference of scores to an effect
   */
  private static List<ChoiceEffect> effects(
      SearchSpace space, Map<Architecture, Double> scores, DoubleUnaryOperator scale) {
    List<Map<Integer, Tally>> tallies =
        Stream.<Map<Integer, Tally>>generate(TreeMap::new).limit(space.size()).toList();
    // scores near zero keep the sums of squares exact
    double origin = scores.values().stream().findFirst().orElse(0.0);
    scores.forEach(
        (cell, score) -> {
          boolean[] active = space.active(cell.decisions());
          for (int step = 0; step < active.length; step++) {
            if (active[step]) {
              tallies.get(step).merge(cell.decision(step), Tally.of(score - origin), Tally::plus);
            }
          }
        });
    List<Tested> tested = new ArrayList<>();
    for (int step = 0; step < space.size(); step++) {
      Tally all = tallies.get(step).values().stream().reduce(new Tally(0, 0, 0), Tally::plus);
      for (Map.Entry<Integer, Tally> choice : tallies.get(step).entrySet()) {
        Tally with = choice.getValue();
        if (with.count >= ENOUGH && all.count - with.count >= 2) {
          tested.add(test(step, choice.getKey(), with, all.minus(with), scale));
        }
      }
    }
    return tested.stream()
        .sorted(
            Comparator.comparingDouble((Tested one) -> -one.evidence)
                .thenComparingDouble(one -> -(float) Math.abs(one.effect.effect))
                .thenComparingDouble(one -> -one.effect.effect))
        .map(Tested::effect)
        .toList();
  }

  /**
   * Compares the architectures with a choice and those without it by Welch's test. The distance to
   * the mean of both is a fixed share of their difference, and so is its interval.
   */
  private static Tested test(
      int decision, int choice, Tally with, Tally without, DoubleUnaryOperator scale) {
    double share = (double) without.count / (with.count + without.count);
    double effect = share * (with.mean() - without.mean());
    double variance = with.varianceOfMean() + without.varianceOfMean();
    double margin = 0;
    if (variance > 0) {
      double part = with.varianceOfMean() / variance;
      double freedom =
          1 / (part * part / (with.count - 1) + (1 - part) * (1 - part) / (without.count - 1));
      margin =
          share
              * Math.sqrt(variance)
              * new TDistribution(freedom).inverseCumulativeProbability(UPPER_QUANTILE);
    }
    return new Tested(
        new ChoiceEffect(
            decision,
            choice,
            with.count,
            scale.applyAsDouble(effect),
            scale.applyAsDouble(effect - margin),
            scale.applyAsDouble(effect + margin)),
        effect == 0 ? 0 : (float) (Math.abs(effect) / margin));
  }

  /** The totals of some scores. */
  private record Tally(int count, double sum, double squares) {
    static Tally of(double score) {
      return new Tally(1, score, score * score);
    }

    Tally plus(Tally other) {
      return new Tally(count + other.count, sum + other.sum, squares + other.squares);
    }

    Tally minus(Tally other) {
      return new Tally(count - other.count, sum - other.sum, squares - other.squares);
    }

    double mean() {
      return sum / count;
    }

    double varianceOfMean() {
      return Math.max(0, squares - sum * mean()) / (count - 1) / count;
    }
  }

  /** A cell's log perplexity minus the mean log perplexity of its group. */
  private record Difference(Architecture cell, double value) {}

  /**
   * Each cell counts once in the mean of its group, as it does in an effect. A controller repeats
   * good cells, so the typical cell is worse than the mean of all evaluations.
   */
  private static Stream<Difference> differences(List<Candidate> group) {
    Map<Architecture, Double> logarithms =
        group.stream()
            .filter(cell -> Double.isFinite(cell.perplexity()))
            .collect(
                groupingBy(
                    Candidate::architecture,
                    LinkedHashMap::new,
                    averagingDouble(cell -> Math.log(cell.perplexity()))));
    double mean = logarithms.values().stream().collect(averagingDouble(value -> value));
    return logarithms.entrySet().stream()
        .map(cell -> new Difference(cell.getKey(), cell.getValue() - mean));
  }
}
