package org.actornas.analysis.measure;

import static java.util.Objects.requireNonNull;

import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.Candidate;
import org.actornas.analysis.evidence.Retrained;
import org.actornas.analysis.evidence.RunEvidence;

/**
 * The measures of one run.
 *
 * @param untrained the measures of the initial controller
 * @param trained the measures of the final controller
 * @param sampled perplexity of the candidates under the shared weights; empty if none is finite
 * @param retrained perplexity of the cells trained from scratch; empty if none is finite
 * @param table1 for each measure, its correlation with the distance of hidden states
 * @param ranking the correlation between the perplexities of cells under shared weights and after
 *     training from scratch
 */
public record RunFindings(
    RunEvidence evidence,
    ControllerState untrained,
    ControllerState trained,
    Optional<Distribution> sampled,
    Optional<Distribution> retrained,
    Map<PairMeasure, Correlation> table1,
    Correlation ranking) {

  static RunFindings of(RunEvidence run, MeasureSettings settings) {
    ControllerState untrained = ControllerState.untrained(run.traces().untrained());
    double[] scratch = run.retrained().stream().mapToDouble(Retrained::perplexity).toArray();
    return new RunFindings(
        run,
        untrained,
        ControllerState.trained(run.traces().trained(), untrained),
        Distribution.of(run.candidates().stream().mapToDouble(Candidate::perplexity).toArray()),
        Distribution.of(scratch),
        new StateDistances(run.traces().trained(), run.output(), settings)
            .correlations(run.candidates()),
        RankTests.kendall(
            run.retrained().stream().mapToDouble(Retrained::sharedPerplexity).toArray(), scratch));
  }

  /** The correlation of a measure with the distance of hidden states. */
  public Correlation table1(PairMeasure measure) {
    return requireNonNull(table1.get(measure));
  }
}
