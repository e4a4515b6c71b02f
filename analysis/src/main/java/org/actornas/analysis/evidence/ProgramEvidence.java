package org.actornas.analysis.evidence;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.work.Report;

/**
 * The data of a finished run whose architectures were evaluated by the user's program.
 *
 * @param evaluations all evaluations, in the order in which the controller accepted them
 * @param decisions the statistics of each epoch that show how confident the controller was
 */
public record ProgramEvidence(
    SearchEvidence.Run run,
    SearchSpace space,
    List<Evaluation> evaluations,
    List<EpochDecisions> decisions)
    implements SearchEvidence {

  /** An architecture and what the program reported about it. */
  public record Evaluation(Architecture architecture, Report report) {}

  /**
   * Per-decision statistics of the architectures sampled in one epoch.
   *
   * @param entropies the entropy of each decision, in nats
   * @param shares the relative frequency of each decision's most common choice, 0 to 1
   */
  public record EpochDecisions(int epoch, List<Double> entropies, List<Double> shares) {}

  public ProgramEvidence {
    evaluations = List.copyOf(evaluations);
    decisions = List.copyOf(decisions);
  }

  /** A copy with another id. */
  public ProgramEvidence named(String name) {
    return new ProgramEvidence(run.named(name), space, evaluations, decisions);
  }

  /**
   * Returns the running maximum of the rewards, with one value per evaluation. The values are
   * negative infinity until an evaluation succeeds.
   */
  public double[] bestSoFar() {
    double[] best = new double[evaluations.size()];
    double highest = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < best.length; i++) {
      double reward = evaluations.get(i).report().reward();
      highest = Double.isNaN(reward) ? highest : Math.max(highest, reward);
      best[i] = highest;
    }
    return best;
  }
}
