package org.actornas.analysis.measure;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.analysis.evidence.StrategyRuns;

/**
 * The measures of all runs of a study. Strategies are compared by their best trials if all trials
 * of a search can be compared, and otherwise by their final candidates.
 *
 * @param runs the measures of each run, by the id of the run
 * @param figure2 a histogram of the candidates' values under shared weights. The seeds of each
 *     strategy are pooled. Empty if no value is finite
 * @param answers the comparison by final candidates, as yes or no
 * @param bestSoFar the comparison by best trials
 * @param comparisons the tests of the rows against random search and against each other
 * @param summary the overall conclusion
 * @param verdict the conclusions as sentences, in order of importance
 */
public record StudyFindings(
    Map<String, RunFindings> runs,
    Optional<Histogram> figure2,
    Optional<Answers> answers,
    Optional<BestSoFar> bestSoFar,
    List<Comparison> comparisons,
    String summary,
    List<String> verdict) {

  /**
   * Computes the findings for one or more runs of the same problem. The result is deterministic.
   *
   * @throws IllegalArgumentException if two runs have the same id
   */
  public static StudyFindings of(List<RunEvidence> runs, MeasureSettings settings) {
    Map<String, RunFindings> findings = new LinkedHashMap<>();
    for (RunEvidence run : runs) {
      if (findings.put(run.id(), RunFindings.of(run, settings)) != null) {
        throw new IllegalArgumentException(
            "Two runs have the id " + run.id() + ". Each run needs its own.");
      }
    }
    List<StrategyRuns> strategies = StrategyRuns.of(runs);
    return runs.get(0).terms().objectives().comparesAllTrials()
        ? byBestTrials(findings, strategies, BestSoFar.of(runs), settings.against())
        : byCandidates(findings, strategies, settings.against());
  }

  private static StudyFindings byBestTrials(
      Map<String, RunFindings> findings,
      List<StrategyRuns> strategies,
      BestSoFar best,
      List<String> against) {
    List<Comparison> comparisons = Comparison.of(strategies, against, Criterion.Kind.BEST_TRIAL);
    List<String> verdict = new ArrayList<>(Doubts.of(strategies));
    if (!best.budgets().isEmpty()) {
      verdict.addAll(Verdict.of(strategies, comparisons));
    }
    verdict.addAll(best.verdict());
    return new StudyFindings(
        findings,
        Optional.empty(),
        Optional.empty(),
        Optional.of(best),
        comparisons,
        best.summary(),
        verdict);
  }

  private static StudyFindings byCandidates(
      Map<String, RunFindings> findings, List<StrategyRuns> strategies, List<String> against) {
    SearchTerms terms = strategies.get(0).terms();
    Map<String, double[]> sampled = new LinkedHashMap<>();
    for (StrategyRuns strategy : strategies) {
      sampled.put(
          strategy.label(),
          strategy.seeds().stream()
              .flatMapToDouble(run -> Arrays.stream(run.values(run.candidates())))
              .toArray());
    }
    Function<RunEvidence, ControllerState> finalState =
        run -> requireNonNull(findings.get(run.id())).trained();
    List<String> verdict = new ArrayList<>(Doubts.of(strategies));
    List<Comparison> comparisons =
        new ArrayList<>(Comparison.of(strategies, against, Criterion.Kind.RETRAINED));
    Comparison.of(strategies, against, Criterion.Kind.SHARED_WEIGHTS).stream()
        .filter(one -> Doubts.canJudge(one.row()) && Doubts.canJudge(one.against()))
        .forEach(comparisons::add);
    verdict.addAll(Verdict.of(strategies, comparisons));
    verdict.addAll(Verdict.ofControllers(strategies, finalState));
    Answers answers = Answers.of(strategies, comparisons, finalState);
    return new StudyFindings(
        findings,
        Histogram.of(terms, sampled),
        Optional.of(answers),
        Optional.empty(),
        comparisons,
        answers.summary(),
        verdict);
  }
}
