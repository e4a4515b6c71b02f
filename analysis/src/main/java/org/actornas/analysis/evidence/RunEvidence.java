package org.actornas.analysis.evidence;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.CellOutput;
import org.actornas.protocol.architecture.RecurrentCell;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Everything that the analysis reads from a finished run that searched for cells.
 *
 * @param output the nodes whose mean is a cell's output
 * @param candidates the distinct cells sampled at the end of the run, in sampling order
 * @param retrained the candidates that were trained from scratch, if any
 * @param best the result of fully training the best cell from scratch; empty if the cell was not
 *     trained
 */
public record RunEvidence(
    SearchEvidence.Run run,
    CorpusEvidence corpus,
    CellOutput output,
    List<Candidate> candidates,
    Traces traces,
    List<Retrained> retrained,
    Optional<TrainedBest> best)
    implements SearchEvidence {

  /**
   * The hidden states of the policy before and after the search.
   *
   * @param untrained the trace of the initial policy on its own samples
   * @param trained the trace of the final policy on the candidates. If the strategy has no policy
   *     network, the trace comes from an untrained network
   */
  public record Traces(ControllerTrace untrained, ControllerTrace trained) {}

  /**
   * Sorts runs by {@link #retrainedPerplexity}, lowest first. Perplexities under the shared weights
   * of different runs cannot be compared, so they serve only as a tie-breaker.
   */
  public static final Comparator<RunEvidence> BEST_FIRST =
      Comparator.comparingDouble(RunEvidence::retrainedPerplexity)
          .thenComparingDouble(
              run ->
                  run.bestCandidate().map(Candidate::perplexity).orElse(Double.POSITIVE_INFINITY));

  public RunEvidence {
    candidates = List.copyOf(candidates);
    retrained = List.copyOf(retrained);
  }

  /** The candidate with the lowest perplexity under the shared weights; empty if none is finite. */
  public Optional<Candidate> bestCandidate() {
    return candidates.stream()
        .filter(candidate -> Double.isFinite(candidate.perplexity()))
        .min(Comparator.comparingDouble(Candidate::perplexity));
  }

  /**
   * The validation perplexity of the best candidate after the short training from scratch; infinite
   * if it was not trained or diverged.
   */
  public double retrainedPerplexity() {
    return bestCandidate().stream()
        .flatMap(
            best ->
                retrained.stream().filter(row -> row.architecture().equals(best.architecture())))
        .mapToDouble(Retrained::perplexity)
        .filter(Double::isFinite)
        .findFirst()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /** The validation perplexity of a model that knows only word frequencies. */
  public double unigramPerplexity() {
    return corpus.unigramPerplexity();
  }

  /** The search space of the candidates. There must be at least one candidate. */
  public SearchSpace space() {
    return RecurrentCell.space(cell(candidates.get(0).architecture()).nodes());
  }

  /** Converts an architecture of this run to a cell. */
  public RecurrentCell cell(Architecture architecture) {
    return new RecurrentCell(architecture, output);
  }

  /** A copy with another id. */
  public RunEvidence named(String name) {
    return new RunEvidence(run.named(name), corpus, output, candidates, traces, retrained, best);
  }
}
