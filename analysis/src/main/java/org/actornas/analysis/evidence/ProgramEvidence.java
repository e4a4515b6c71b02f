package org.actornas.analysis.evidence;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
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

  /** An architecture of a controller step, and what the program reported about it. */
  public record Evaluation(long step, Architecture architecture, Report report) {}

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

  /** Ranks the architectures of the given evaluations. */
  public static Ranking ranking(List<Evaluation> evaluations) {
    Ranking ranking = new Ranking(Objectives.REWARD);
    evaluations.forEach(one -> ranking.add(Trial.of(one.step(), one.architecture(), one.report())));
    return ranking;
  }

  /**
   * Returns the reward of the best architecture after each evaluation. The values are negative
   * infinity until an evaluation is complete. A repeat can lower them.
   */
  public double[] bestSoFar() {
    Ranking ranking = new Ranking(Objectives.REWARD);
    double[] best = new double[evaluations.size()];
    for (int i = 0; i < best.length; i++) {
      Evaluation next = evaluations.get(i);
      var unused = ranking.add(Trial.of(next.step(), next.architecture(), next.report()));
      best[i] =
          ranking
              .best()
              .map(Ranking.Entry::report)
              .filter(Report::isComplete)
              .map(Report::reward)
              .orElse(Double.NEGATIVE_INFINITY);
    }
    return best;
  }
}
