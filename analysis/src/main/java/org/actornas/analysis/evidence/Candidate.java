package org.actornas.analysis.evidence;

import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.status.Remedy;

/**
 * An architecture that was sampled at the end of a run.
 *
 * @param perplexity the perplexity on the whole validation split, under the run's own shared
 *     weights
 * @param times how often it was sampled
 */
public record Candidate(Architecture architecture, double perplexity, int times) {
  /** The minimum number of candidates needed to diagnose a collapsed policy. */
  private static final int ENOUGH = 5;

  /**
   * Describes the duplicates among the candidates. Returns empty if all candidates are distinct.
   *
   * @param sampled the number of candidates
   * @param distinct the number of distinct cells among the candidates
   */
  public static Optional<String> repetition(int sampled, int distinct) {
    if (distinct == sampled) {
      return Optional.empty();
    }
    return Optional.of(
        distinct == 1 && sampled >= ENOUGH
            ? "all %s candidates are the same cell, so the policy has collapsed. %s"
                .formatted(sampled, Remedy.COLLAPSED_POLICY.sentence())
            : "the %s candidates are %s distinct %s. Each cell counts once."
                .formatted(sampled, distinct, distinct == 1 ? "cell" : "cells"));
  }

  /** A candidate that was sampled once. */
  public Candidate(Architecture architecture, double perplexity) {
    this(architecture, perplexity, 1);
  }
}
