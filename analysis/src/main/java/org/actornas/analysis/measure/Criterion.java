package org.actornas.analysis.measure;

import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.SearchTerms;

/**
 * The one number by which a run counts in a {@link Comparison}. The architectures of a run share a
 * strategy's state and its weights, so they are no independent evidence.
 *
 * @param evaluations the number of trials among which a {@link Kind#BEST_TRIAL} is found
 */
public record Criterion(Kind kind, int evaluations) {
  /** What is measured. */
  public enum Kind {
    /** The best trial of a search without shared weights. */
    BEST_TRIAL,
    /** The architecture that the search has chosen, after its retraining. */
    RETRAINED,
    /**
     * The median of the final samples under the shared weights. It decides nothing, because those
     * weights favour whatever a strategy has repeated.
     */
    SHARED_WEIGHTS
  }

  /** Whether a lead in this number makes a strategy better. */
  public boolean decides() {
    return kind != Kind.SHARED_WEIGHTS;
  }

  /** Whether the run was meant to produce the number. */
  boolean appliesTo(RunEvidence run) {
    return switch (kind) {
      case BEST_TRIAL -> evaluations > 0;
      case RETRAINED -> run.search().allowance().retraining() > 0;
      case SHARED_WEIGHTS -> true;
    };
  }

  /** Returns the number; NaN if the run has no valid result. */
  double of(RunEvidence run) {
    return switch (kind) {
      case BEST_TRIAL -> BestSoFar.bestOf(run, evaluations);
      case RETRAINED -> run.retrainedBest();
      case SHARED_WEIGHTS ->
          Distribution.of(run.terms(), run.values(run.candidates()))
              .map(Distribution::medianOfAll)
              .orElse(Double.NaN);
    };
  }

  /** Says when the number is measured. */
  public String occasion(SearchTerms terms) {
    return switch (kind) {
      case BEST_TRIAL -> "after %d trials".formatted(evaluations);
      case RETRAINED -> terms.say("after {training}");
      case SHARED_WEIGHTS -> "under shared weights";
    };
  }

  /** Names the number of a strategy. */
  String number(SearchTerms terms, String strategy) {
    return terms.say(
        switch (kind) {
          case BEST_TRIAL -> "the best {objective} of %s";
          case RETRAINED -> "the {objective} of the chosen {noun} of %s";
          case SHARED_WEIGHTS -> "the median {objective} of %s";
        },
        strategy);
  }
}
