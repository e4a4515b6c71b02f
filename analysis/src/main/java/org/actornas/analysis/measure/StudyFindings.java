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
 * @param summary the overall conclusion
 * @param verdict the conclusions as sentences, in order of importance
 */
public record StudyFindings(
    Map<String, RunFindings> runs,
    Optional<Histogram> figure2,
    Optional<Answers> answers,
    Optional<BestSoFar> bestSoFar,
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
    SearchTerms terms = runs.get(0).terms();
    if (terms.objectives().comparesAllTrials()) {
      BestSoFar best = BestSoFar.of(runs);
      return new StudyFindings(
          findings,
          Optional.empty(),
          Optional.empty(),
          Optional.of(best),
          best.summary(),
          best.verdict());
    }
    List<StrategyRuns> strategies = StrategyRuns.of(runs);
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
    verdict.addAll(Verdict.of(strategies, finalState));
    Answers answers = Answers.of(strategies, finalState);
    return new StudyFindings(
        findings,
        Histogram.of(terms, sampled),
        Optional.of(answers),
        Optional.empty(),
        answers.summary(),
        verdict);
  }
}
