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
 * @param sampled the perplexities of the candidates under the shared weights; empty if none is
 *     finite
 * @param retrained the perplexities of the cells trained from scratch; empty if none is finite
 * @param table1 this run's row of the paper's Table 1. It shows how each {@link PairMeasure}
 *     correlates with the distance between two cells' hidden states
 * @param ranking how well the shared weights rank cells. This is the correlation between the cells'
 *     shared-weight perplexities and their from-scratch perplexities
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

  /** The correlation of a measure with the distance between hidden states. */
  public Correlation table1(PairMeasure measure) {
    return requireNonNull(table1.get(measure));
  }
}
