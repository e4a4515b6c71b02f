package org.actornas.analysis.measure;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.PairMeasure;
import org.actornas.analysis.evidence.RunEvidence;

/**
 * The measures of one run.
 *
 * @param untrained the measures of the initial controller
 * @param trained the measures of the final controller
 * @param sampled the values of the candidates under the shared weights; empty if none is finite
 * @param retrained the values of the candidates trained from scratch; empty if none is finite
 * @param table1 this run's row of the paper's Table 1, by column. It shows how each {@link
 *     PairMeasure} correlates with the distance between two architectures' hidden states
 * @param ranking how well the shared weights rank architectures. This is the correlation between
 *     the values under the shared weights and those after training from scratch
 */
public record RunFindings(
    RunEvidence evidence,
    ControllerState untrained,
    ControllerState trained,
    Optional<Distribution> sampled,
    Optional<Distribution> retrained,
    Map<String, Correlation> table1,
    Correlation ranking) {

  static RunFindings of(RunEvidence run, MeasureSettings settings) {
    ControllerState untrained = ControllerState.untrained(run.traces().untrained());
    double[] shared = run.retrained().stream().mapToDouble(run::sharedValue).toArray();
    double[] scratch = run.values(run.retrained());
    return new RunFindings(
        run,
        untrained,
        ControllerState.trained(run.traces().trained(), untrained),
        Distribution.of(run.terms(), run.values(run.candidates())),
        Distribution.of(run.terms(), scratch),
        new StateDistances(run, settings).correlations(),
        RankTests.kendall(run.terms(), shared, scratch));
  }

  /** The correlation of a measure with the distance between hidden states. */
  public Correlation table1(String column) {
    return requireNonNull(table1.get(column));
  }

  /** Puts the {@link #ranking} into words; empty if it is undefined. */
  public Optional<String> rankingSentence() {
    return ranking.undefined().isPresent()
        ? Optional.empty()
        : Optional.of(
            evidence
                .terms()
                .say(
                    "Kendall's tau between shared weights and {training} is %.2f (%d {nouns}, %s).",
                    ranking.coefficient(), ranking.n(), Verdict.pValue(ranking.pValue())));
  }
}
