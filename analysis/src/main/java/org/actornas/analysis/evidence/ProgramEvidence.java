package org.actornas.analysis.evidence;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.work.Report;

/**
 * Everything that the analysis reads from a finished run in which a program evaluated the
 * architectures.
 *
 * @param evaluations in the order in which the controller accepted them
 * @param decisions the controller's confidence in each epoch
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
   * The decisions of an epoch's architectures.
   *
   * @param entropies the entropy of each decision, in nats
   * @param shares for each decision, the share of its most frequent choice, 0 to 1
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
   * The highest reward so far after each evaluation; negative infinity until an evaluation
   * succeeds.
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
