package org.actornas.analysis.measure;

import static java.util.stream.Collectors.averagingDouble;
import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.hipparchus.distribution.continuous.TDistribution;
import org.hipparchus.stat.StatUtils;

/**
 * Estimates how one choice affects the score of an architecture. The result is only a correlation:
 * the choice can look good because it often occurs together with another choice that is good. The
 * effects of a decision are centred: weighted by their numbers of architectures, they cancel out.
 *
 * @param decision the index of the decision in sampling order
 * @param choice the index of the choice within the decision; of joined choices, the lowest one
 * @param cells the number of distinct architectures with the choice
 * @param effect how much the architectures with this choice differ from the mean score. If the
 *     difference is {@linkplain #areRelative relative}, -0.03 means 3 % lower
 * @param low the lower end of the 95 % confidence interval
 * @param high the upper end of the 95 % confidence interval
 * @param ends the value of the choice, or the lowest and the highest of neighbouring numbers
 */
public record ChoiceEffect(
    int decision,
    int choice,
    int cells,
    double effect,
    double low,
    double high,
    List<String> ends) {
  /** The minimum number of architectures for a useful confidence interval. */
  private static final int ENOUGH = 5;

  /** The most parts of a range. More would each have too few architectures to show anything. */
  private static final int PARTS = 6;

  private static final double UPPER_QUANTILE = 0.975;

  /**
   * Computes the effect on the objective for each choice that occurs in enough architectures. The
   * choice with the strongest evidence comes first. An architecture is measured against the mean of
   * the trials that it can be compared with. Failed trials and retrainings are left out.
   */
  public static List<ChoiceEffect> of(
      SearchSpace space, Objectives objectives, List<Trial> history) {
    boolean relative = areRelative(objectives, history);
    List<List<Trial>> groups =
        objectives.groups(history.stream().filter(one -> !one.stage().hasOwnWeights()).toList());
    Map<Architecture, Tally> differences = new LinkedHashMap<>();
    for (List<Trial> group : groups) {
      Map<Architecture, Double> scores =
          relative ? logarithms(objectives, group) : clamped(objectives, group);
      // Each architecture counts once in the mean, as it does in an effect. A controller repeats
      // good ones, so the typical architecture is worse than the mean of all trials.
      double mean =
          groups.size() == 1
              ? 0
              : scores.values().stream().collect(averagingDouble(score -> score));
      scores.forEach((one, score) -> differences.merge(one, Tally.of(score - mean), Tally::plus));
    }
    return effects(space, differences, relative ? Math::expm1 : difference -> difference);
  }

  /**
   * Whether effects are shares of the mean. Shared weights change the scale of the values during a
   * search, so shares are used if all values are positive.
   */
  public static boolean areRelative(Objectives objectives, List<Trial> history) {
    return !objectives.comparesAllTrials()
        && history.stream().noneMatch(trial -> objectives.of(trial) <= 0);
  }

  private static Map<Architecture, Double> logarithms(Objectives objectives, List<Trial> group) {
    return group.stream()
        .filter(objectives::succeeded)
        .collect(
            groupingBy(
                Trial::architecture,
                LinkedHashMap::new,
                averagingDouble(trial -> Math.log(objectives.of(trial)))));
  }

  /**
   * Returns the value of each architecture. Extremely bad values are clamped. Otherwise, a few
   * training runs that diverged would hide all other effects.
   *
   * <p>An early value says nothing about the final one, so an architecture that was stopped counts
   * as the worst complete one. Leaving it out would flatter the choices that are often stopped.
   */
  private static Map<Architecture, Double> clamped(Objectives objectives, List<Trial> group) {
    List<Ranking.Entry> results = objectives.rank(group).best(group.size());
    ToDoubleFunction<Ranking.Entry> cost =
        result -> objectives.main().cost(objectives.of(result.trial()));
    double[] complete =
        results.stream().filter(result -> result.report().isComplete()).mapToDouble(cost).toArray();
    if (complete.length == 0) {
      return Map.of();
    }
    double worst = Math.min(StatUtils.max(complete), highestUsual(complete));
    Map<Architecture, Double> values = new LinkedHashMap<>();
    for (Ranking.Entry result : results) {
      double clamped =
          result.report().stopped() ? worst : Math.min(cost.applyAsDouble(result), worst);
      values.put(result.architecture(), objectives.main().cost(clamped));
    }
    return Collections.unmodifiableMap(values);
  }

  /**
   * The bound for clamping costs: the upper quartile plus three times the interquartile range.
   * There is no bound if the quartiles are equal.
   */
  private static double highestUsual(double[] costs) {
    double upper = StatUtils.percentile(costs, 75);
    double distance = upper - StatUtils.percentile(costs, 25);
    return distance > 0 ? upper + 3 * distance : Double.POSITIVE_INFINITY;
  }

  /**
   * An effect and its size in half-widths of its interval. The evidence is a float, so that the two
   * choices of a decision, which mirror each other, have the same.
   */
  private record Tested(ChoiceEffect effect, float evidence) {}

  /**
   * @param scores the scores of each distinct architecture
   * @param scale a function that converts a difference of scores to an effect
   */
  private static List<ChoiceEffect> effects(
      SearchSpace space, Map<Architecture, Tally> scores, DoubleUnaryOperator scale) {
    List<Map<Integer, Tally>> tallies =
        Stream.<Map<Integer, Tally>>generate(TreeMap::new).limit(space.size()).toList();
    // scores near zero keep the sums of squares exact
    double origin = scores.values().stream().findFirst().map(Tally::mean).orElse(0.0);
    scores.forEach(
        (one, score) -> {
          boolean[] active = space.active(one.decisions());
          for (int step = 0; step < active.length; step++) {
            if (active[step]) {
              tallies
                  .get(step)
                  .merge(
                      space.levels(step).choice(one.decision(step)),
                      Tally.of(score.mean() - origin),
                      Tally::plus);
            }
          }
        });
    List<Tested> tested = new ArrayList<>();
    for (int step = 0; step < space.size(); step++) {
      Tally all = tallies.get(step).values().stream().reduce(new Tally(0, 0, 0), Tally::plus);
      for (Part part : parts(space.decisions().get(step), tallies.get(step), all.count)) {
        Tally with = part.tally;
        if (with.count >= ENOUGH && all.count - with.count >= 2) {
          tested.add(test(space, step, part, all.minus(with), scale));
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
      SearchSpace space, int decision, Part part, Tally without, DoubleUnaryOperator scale) {
    Tally with = part.tally;
    double share = (double) without.count / (with.count + without.count);
    double effect = share * (with.mean() - without.mean());
    double variance = with.varianceOfMean() + without.varianceOfMean();
    double margin = 0;
    if (variance > 0) {
      double own = with.varianceOfMean() / variance;
      double freedom =
          1 / (own * own / (with.count - 1) + (1 - own) * (1 - own) / (without.count - 1));
      margin =
          share
              * Math.sqrt(variance)
              * new TDistribution(freedom).inverseCumulativeProbability(UPPER_QUANTILE);
    }
    return new Tested(
        new ChoiceEffect(
            decision,
            part.first,
            with.count,
            scale.applyAsDouble(effect),
            scale.applyAsDouble(effect - margin),
            scale.applyAsDouble(effect + margin),
            space.decisions().get(decision).ends(part.first, part.last)),
        effect == 0 ? 0 : (float) (Math.abs(effect) / margin));
  }

  /** The choice for people, as in {@code 16 to 64}. */
  public String values() {
    return String.join(" to ", ends);
  }

  /** Joins rare numbers with their neighbours. A frequent listed choice stays alone. */
  private static List<Part> parts(
      SearchSpace.Decision decision, Map<Integer, Tally> tallies, int total) {
    Levels levels = decision.levels();
    boolean hasBins = levels.count() > decision.choices().size();
    int least = hasBins ? Math.max(ENOUGH, total / PARTS) : ENOUGH;
    List<Part> single = new ArrayList<>();
    tallies.forEach((choice, tally) -> single.add(new Part(choice, choice, tally)));
    if (!levels.isOrdered()) {
      return List.copyOf(single);
    }
    single.sort(
        Comparator.comparingDouble(part -> hasBins ? part.first : levels.position(part.first)));
    Deque<Part> parts = new ArrayDeque<>();
    int left = total;
    for (Part next : single) {
      boolean isShort = !parts.isEmpty() && parts.getLast().tally.count < least;
      boolean joins =
          hasBins
              ? isShort || (left < ENOUGH && !parts.isEmpty())
              : isShort && next.tally.count < least;
      parts.add(joins ? parts.removeLast().plus(next) : next);
      left -= next.tally.count;
    }
    return List.copyOf(parts);
  }

  /** Some neighbouring choices and their scores. */
  private record Part(int first, int last, Tally tally) {
    Part plus(Part next) {
      return new Part(first, next.last, tally.plus(next.tally));
    }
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
}
