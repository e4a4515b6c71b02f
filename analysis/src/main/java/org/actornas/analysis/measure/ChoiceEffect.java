package org.actornas.analysis.measure;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.hipparchus.distribution.continuous.TDistribution;
import org.hipparchus.stat.StatUtils;

/**
 * Estimates how one choice affects the score of an architecture. The result is only a correlation:
 * the choice can look good because it often occurs together with another choice that is good.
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
   * choice with the highest mean reward comes first. The baseline is the mean reward of all
   * architectures to which the decision applies. Extremely low rewards are clamped. Otherwise, a
   * few training runs that diverged would hide all other effects.
   *
   * @param rewards the reward of each distinct architecture
   */
  public static List<ChoiceEffect> onRewards(SearchSpace space, Map<Architecture, Double> rewards) {
    List<ChoiceEffect> effects = new ArrayList<>();
    double lowest = lowestUsual(rewards);
    for (int step = 0; step < space.size(); step++) {
      Map<Architecture, Double> active = new LinkedHashMap<>(rewards);
      active.replaceAll((cell, reward) -> Math.max(reward, lowest));
      int decision = step;
      active.keySet().removeIf(cell -> !space.active(cell.decisions())[decision]);
      double mean = active.values().stream().mapToDouble(Double::doubleValue).average().orElse(0);
      active.replaceAll((cell, reward) -> reward - mean);
      effects.addAll(ofDecision(step, space.choices(step), active, difference -> difference));
    }
    effects.sort(Comparator.comparingDouble(ChoiceEffect::effect).reversed());
    return effects;
  }

  /**
   * The lower bound for clamping rewards: the lower quartile minus three times the interquartile
   * range. There is no bound if the quartiles are equal.
   */
  private static double lowestUsual(Map<Architecture, Double> rewards) {
    double[] values = rewards.values().stream().mapToDouble(Double::doubleValue).toArray();
    double lower = StatUtils.percentile(values, 25);
    double distance = StatUtils.percentile(values, 75) - lower;
    return distance > 0 ? lower - 3 * distance : Double.NEGATIVE_INFINITY;
  }

  /**
   * Computes the effect on the perplexity for each choice that occurs in enough cells. The choice
   * with the lowest perplexities comes first. Cells are compared with the mean of their group.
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
    List<ChoiceEffect> effects = new ArrayList<>();
    for (int step = 0; step < space.size(); step++) {
      effects.addAll(ofDecision(step, space.choices(step), differences, Math::expm1));
    }
    effects.sort(Comparator.comparingDouble(ChoiceEffect::effect));
    return effects;
  }

  /**
   * @param differences each architecture's difference from the mean
   * @param scale a function that converts a difference to an effect
   */
  private static List<ChoiceEffect> ofDecision(
      int step, int choices, Map<Architecture, Double> differences, DoubleUnaryOperator scale) {
    Tally[] tallies = new Tally[choices];
    Arrays.setAll(tallies, choice -> new Tally());
    differences.forEach((cell, difference) -> tallies[cell.decision(step)].add(difference));
    List<ChoiceEffect> effects = new ArrayList<>();
    for (int choice = 0; choice < choices; choice++) {
      if (tallies[choice].count >= ENOUGH && tallies[choice].count < differences.size()) {
        effects.add(tallies[choice].effect(step, choice, scale));
      }
    }
    return effects;
  }

  /** Running totals for the cells that share a choice. */
  private static final class Tally {
    private int count;
    private double sum;
    private double squares;

    void add(double difference) {
      count++;
      sum += difference;
      squares += difference * difference;
    }

    ChoiceEffect effect(int decision, int choice, DoubleUnaryOperator scale) {
      double mean = sum / count;
      double variance = Math.max(0, (squares - count * mean * mean) / (count - 1));
      double margin =
          new TDistribution(count - 1).inverseCumulativeProbability(UPPER_QUANTILE)
              * Math.sqrt(variance / count);
      return new ChoiceEffect(
          decision,
          choice,
          count,
          scale.applyAsDouble(mean),
          scale.applyAsDouble(mean - margin),
          scale.applyAsDouble(mean + margin));
    }
  }

  /** A cell's log perplexity minus the mean log perplexity of its group. */
  private record Difference(Architecture cell, double value) {}

  private static Stream<Difference> differences(List<Candidate> group) {
    List<Difference> logarithms =
        group.stream()
            .filter(cell -> Double.isFinite(cell.perplexity()))
            .map(cell -> new Difference(cell.architecture(), Math.log(cell.perplexity())))
            .toList();
    double mean = StatUtils.mean(logarithms.stream().mapToDouble(Difference::value).toArray());
    return logarithms.stream().map(cell -> new Difference(cell.cell(), cell.value() - mean));
  }
}
