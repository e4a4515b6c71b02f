package org.actornas.analysis.measure;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;

/**
 * The measures of all runs of a study.
 *
 * @param runs the measures of each run, by the id of the run
 * @param figure2 a histogram of the candidates' perplexities under shared weights. The seeds of
 *     each strategy are pooled. Empty if no perplexity is finite
 * @param answers a yes/no summary of the verdict
 * @param verdict the conclusions as sentences, with caveats first and then results
 */
public record StudyFindings(
    Map<String, RunFindings> runs,
    Optional<Histogram> figure2,
    Answers answers,
    List<String> verdict) {

  /**
   * Computes the findings for the given runs. The result is deterministic.
   *
   * <p>Edit distances take almost all of the time: about 25 seconds on two cores for a run with 100
   * cells of 12 nodes.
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
    List<StrategyRuns<RunEvidence>> strategies = StrategyRuns.of(runs);
    Map<String, double[]> sampled = new LinkedHashMap<>();
    for (StrategyRuns<RunEvidence> strategy : strategies) {
      sampled.put(
          strategy.label(),
          strategy.seeds().stream()
              .flatMap(run -> run.candidates().stream())
              .mapToDouble(Candidate::perplexity)
              .toArray());
    }
    Function<RunEvidence, ControllerState> finalState =
        run -> requireNonNull(findings.get(run.id())).trained();
    List<String> verdict = new ArrayList<>(Doubts.of(strategies));
    verdict.addAll(Verdict.of(strategies, finalState));
    return new StudyFindings(
        findings, Histogram.of(sampled), Answers.of(strategies, finalState), verdict);
  }
}
