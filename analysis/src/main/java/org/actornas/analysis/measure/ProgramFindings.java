package org.actornas.analysis.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.ProgramEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.protocol.status.NumberText;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.work.Report;

/**
 * The findings on runs in which a program evaluated the architectures. Strategies are compared by
 * their best rewards after equal numbers of evaluations.
 *
 * @param summary one sentence about the best architecture
 * @param verdict the remaining conclusions, in order of importance
 * @param budgets the numbers of evaluations after which strategies are compared, ascending. None
 *     exceeds the length of the shortest run
 * @param comparisons the comparison of each trained strategy with random search, by label. A
 *     strategy is missing if it has no seed in common with random search
 */
public record ProgramFindings(
    String summary,
    List<String> verdict,
    List<Integer> budgets,
    Map<String, Comparison> comparisons) {

  /**
   * Compares the best rewards of a strategy with those of random search, for the same seeds and
   * equal numbers of evaluations.
   *
   * @param better the number of seeds in which the strategy has the higher reward
   * @param equal the number of seeds in which both have the same reward
   * @param worse the number of seeds in which the strategy has the lower reward
   * @param pValue the p-value of the Wilcoxon signed-rank test, corrected for the number of
   *     strategies. It is NaN if the rewards are equal in all seeds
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

  public static ProgramFindings of(List<ProgramEvidence> runs) {
    int most = runs.stream().mapToInt(run -> run.evaluations().size()).min().orElseThrow();
    List<Integer> budgets =
        IntStream.of(most / 4, most / 2, most).filter(n -> n > 0).distinct().boxed().toList();
    List<StrategyRuns<ProgramEvidence>> strategies = StrategyRuns.of(runs);
    Map<String, Comparison> comparisons =
        most == 0 ? Map.of() : comparisons(strategies, StrategyRuns.random(strategies), most);
    List<String> verdict = new ArrayList<>();
    for (StrategyRuns<ProgramEvidence> strategy : strategies) {
      if (!strategy.isRandom() && most > 0) {
        verdict.add(
            sentence(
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
    return new ProgramFindings(best(runs), verdict, budgets, comparisons);
  }

  /**
   * Returns a run's best reward after the given number of evaluations, or negative infinity if none
   * is complete.
   */
  public static double bestOf(ProgramEvidence run, int evaluations) {
    return run.bestSoFar()[evaluations - 1];
  }

  private static String best(List<ProgramEvidence> runs) {
    return runs.stream()
        .filter(run -> !run.evaluations().isEmpty())
        .max(Comparator.comparingDouble(run -> bestOf(run, run.evaluations().size())))
        .filter(run -> Double.isFinite(bestOf(run, run.evaluations().size())))
        .map(ProgramFindings::found)
        .orElse(
            runs.stream()
                    .flatMap(run -> run.evaluations().stream())
                    .allMatch(one -> one.report().hasFailed())
                ? "The program failed in all evaluations."
                : "No evaluation ran to its end.");
  }

  private static String found(ProgramEvidence best) {
    List<ProgramEvidence.Evaluation> all = best.evaluations();
    Ranking.Entry entry = ProgramEvidence.ranking(all).best().orElseThrow();
    long before =
        all.stream().takeWhile(one -> !one.architecture().equals(entry.architecture())).count();
    return "The best architecture has a reward of %s. The strategy %s with seed %d found it after %d of %d evaluations."
        .formatted(
            NumberText.fourDigits(entry.report().reward()),
            best.label(),
            best.seed(),
            before + 1,
            all.size());
  }

  private static Map<String, Comparison> comparisons(
      List<StrategyRuns<ProgramEvidence>> strategies,
      List<ProgramEvidence> random,
      int evaluations) {
    Map<String, Comparison> comparisons = new LinkedHashMap<>();
    for (StrategyRuns<ProgramEvidence> strategy : strategies) {
      double[] differences =
          strategy.seeds().stream()
              .flatMap(
                  run ->
                      random.stream()
                          .filter(other -> other.seed() == run.seed())
                          .map(other -> difference(run, other, evaluations)))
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

  private static double difference(ProgramEvidence run, ProgramEvidence other, int evaluations) {
    double best = bestOf(run, evaluations);
    double otherBest = bestOf(other, evaluations);
    // if all evaluations failed, both rewards are infinite and subtracting them would give NaN
    return best == otherBest ? 0 : best - otherBest;
  }

  private static String sentence(
      String label, Optional<Comparison> comparison, int strategies, int evaluations) {
    if (comparison.isEmpty()) {
      return "It is not known whether %s finds better architectures than random search, because no random run has the same seed. nas study makes such runs."
          .formatted(label);
    }
    Comparison with = comparison.get();
    int different = with.better() + with.worse();
    double smallest = strategies * 2 * Math.pow(0.5, different);
    return "After %d evaluations, the best reward of %s was higher than that of random search in %d of %d %s, equal in %d, and lower in %d%s"
        .formatted(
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
                        strategies == 1
                            ? ""
                            : ", corrected for %d strategies".formatted(strategies),
                        smallest > BeatsRandom.SIGNIFICANT
                            ? " With so few seeds the test cannot show a difference."
                            : ""));
  }

  /** Says how many of all evaluations are of a kind; empty if none is. */
  private static Optional<String> count(
      List<ProgramEvidence> runs, Predicate<Report> kind, String sentence) {
    List<Report> all =
        runs.stream()
            .flatMap(run -> run.evaluations().stream())
            .map(ProgramEvidence.Evaluation::report)
            .toList();
    long count = all.stream().filter(kind).count();
    return count == 0 ? Optional.empty() : Optional.of(sentence.formatted(count, all.size()));
  }
}
