package org.actornas.analysis.measure;

import static java.util.Comparator.comparingDouble;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Compares strategies by their best values after equal numbers of evaluations.
 *
 * @param summary one sentence about the best architecture
 * @param verdict the remaining conclusions, in order of importance
 * @param budgets the numbers of evaluations after which strategies are compared, ascending. None
 *     exceeds the length of the shortest run
 * @param comparisons the comparison of each trained strategy with random search, by label. A
 *     strategy is missing if it has no seed in common with random search
 */
public record BestSoFar(
    String summary,
    List<String> verdict,
    List<Integer> budgets,
    Map<String, Comparison> comparisons) {

  /**
   * Compares the best values of a strategy with those of random search, for the same seeds and
   * equal numbers of evaluations.
   *
   * @param better the number of seeds in which the strategy has the better value
   * @param equal the number of seeds in which both have the same value
   * @param worse the number of seeds in which the strategy has the worse value
   * @param pValue the p-value of the Wilcoxon signed-rank test, corrected for the number of
   *     strategies. It is NaN if the values are equal in all seeds
   * @param effect the effect size, -1 to 1. It is the matched-pairs rank-biserial correlation
   */
  public record Comparison(int better, int equal, int worse, double pValue, double effect) {
    private int seeds() {
      return better + equal + worse;
    }

    private static Comparison of(double[] differences) {
      RankTests.Wilcoxon test = RankTests.wilcoxon(differences);
      int better = (int) Arrays.stream(differences).filter(d -> d > 0).count();
      int worse = (int) Arrays.stream(differences).filter(d -> d < 0).count();
      return new Comparison(
          better, differences.length - better - worse, worse, test.pValue(), test.effect());
    }

    private Comparison withPValue(double corrected) {
      return new Comparison(better, equal, worse, corrected, effect);
    }
  }

  static BestSoFar of(List<RunEvidence> runs) {
    int most = runs.stream().mapToInt(run -> run.trials().size()).min().orElseThrow();
    List<Integer> budgets =
        IntStream.of(most / 4, most / 2, most).filter(n -> n > 0).distinct().boxed().toList();
    List<StrategyRuns> strategies = StrategyRuns.of(runs);
    Map<String, Comparison> comparisons =
        most == 0 ? Map.of() : comparisons(strategies, StrategyRuns.random(strategies), most);
    List<String> verdict = new ArrayList<>();
    for (StrategyRuns strategy : strategies) {
      if (!strategy.isRandom() && most > 0) {
        verdict.add(
            sentence(
                strategy.terms(),
                strategy.label(),
                Optional.ofNullable(comparisons.get(strategy.label())),
                comparisons.size(),
                most));
      }
    }
    count(runs, Report::hasFailed, "The program failed in %d of %d evaluations.")
        .ifPresent(verdict::add);
    count(
            runs,
            Report::isPartial,
            "%d of %d evaluations were stopped early. They rank below the complete ones.")
        .ifPresent(verdict::add);
    return new BestSoFar(best(runs), verdict, budgets, comparisons);
  }

  /** Returns a run's best value after some evaluations; NaN if none of them is complete. */
  public static double bestOf(RunEvidence run, int evaluations) {
    return run.bestSoFar()[evaluations - 1];
  }

  private static String best(List<RunEvidence> runs) {
    return runs.stream()
        .filter(run -> Double.isFinite(run.ranking().bestValue()))
        .min(comparingDouble(run -> run.terms().cost(run.ranking().bestValue())))
        .map(BestSoFar::found)
        .orElse(
            reports(runs).allMatch(Report::hasFailed)
                ? "The program failed in all evaluations."
                : reports(runs).anyMatch(Report::isComplete)
                    ? "No architecture meets the constraints."
                    : "No evaluation ran to its end.");
  }

  private static String found(RunEvidence run) {
    Trial best = run.ranking().best().orElseThrow().trial();
    long before =
        run.trials().stream()
            .takeWhile(one -> !one.architecture().equals(best.architecture()))
            .count();
    return run.terms()
        .say(
            "The best {noun}%s has {a objective} of %s. The strategy %s with seed %d found it after %d of %d evaluations.",
            run.terms().objectives().constraints().isEmpty() ? "" : " within the constraints",
            run.terms().objective().text(run.value(best)),
            run.label(),
            run.seed(),
            before + 1,
            run.trials().size());
  }

  private static Map<String, Comparison> comparisons(
      List<StrategyRuns> strategies, List<RunEvidence> random, int evaluations) {
    Map<String, Comparison> comparisons = new LinkedHashMap<>();
    for (StrategyRuns strategy : strategies) {
      double[] differences =
          strategy.seeds().stream()
              .flatMap(
                  run -> run.closest(random).stream().map(other -> lead(run, other, evaluations)))
              .mapToDouble(Double::doubleValue)
              .toArray();
      if (!strategy.isRandom() && differences.length > 0) {
        comparisons.put(strategy.label(), Comparison.of(differences));
      }
    }
    double[] corrected =
        RankTests.holm(comparisons.values().stream().mapToDouble(Comparison::pValue).toArray());
    int next = 0;
    for (Map.Entry<String, Comparison> entry : comparisons.entrySet()) {
      entry.setValue(entry.getValue().withPValue(corrected[next++]));
    }
    return comparisons;
  }

  private static double lead(RunEvidence run, RunEvidence other, int evaluations) {
    double cost = run.terms().cost(bestOf(run, evaluations));
    double otherCost = run.terms().cost(bestOf(other, evaluations));
    // if all evaluations failed, both costs are infinite and subtracting them would give NaN
    return cost == otherCost ? 0 : otherCost - cost;
  }

  private static String sentence(
      SearchTerms terms,
      String label,
      Optional<Comparison> comparison,
      int strategies,
      int evaluations) {
    if (comparison.isEmpty()) {
      return terms.say(
          "It is not known whether %s finds better {nouns} than random search, because no random run has the same seed. nas study makes such runs.",
          label);
    }
    Comparison with = comparison.get();
    int different = with.better() + with.worse();
    double smallest = strategies * 2 * Math.pow(0.5, different);
    return terms.say(
        "After %d evaluations, the best {objective} of %s was {better} than that of random search in %d of %d %s, equal in %d, and {worse} in %d%s",
        evaluations,
        label,
        with.better(),
        with.seeds(),
        with.seeds() == 1 ? "seed" : "seeds",
        with.equal(),
        with.worse(),
        different == 0
            ? "."
            : " (Wilcoxon test %s%s).%s"
                .formatted(
                    Verdict.pValue(with.pValue()),
                    strategies == 1 ? "" : ", corrected for %d strategies".formatted(strategies),
                    smallest > BeatsRandom.SIGNIFICANT
                        ? " With so few seeds the test cannot show a difference."
                        : ""));
  }

  /** Says how many of all evaluations are of a kind; empty if none is. */
  private static Optional<String> count(
      List<RunEvidence> runs, Predicate<Report> kind, String sentence) {
    long count = reports(runs).filter(kind).count();
    return count == 0
        ? Optional.empty()
        : Optional.of(sentence.formatted(count, reports(runs).count()));
  }

  private static Stream<Report> reports(List<RunEvidence> runs) {
    return runs.stream().flatMap(run -> run.trials().stream()).map(Trial::result);
  }
}
