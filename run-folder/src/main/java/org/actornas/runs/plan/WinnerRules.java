package org.actornas.runs.plan;

import java.util.List;
import java.util.function.UnaryOperator;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * How a winner trains on from the shared weights.
 *
 * @param standard the default architecture, which is always a candidate
 * @param choice takes the candidates, best first. Returns the winner, and then any reserve
 * @param settings the values with which the winner trains
 */
public record WinnerRules(
    Architecture standard,
    UnaryOperator<List<Trial>> choice,
    List<Report.NamedNumber> settings,
    double cost,
    double closing,
    long longest)
    implements FinalStageRules {
  public static final int MOST_WORKERS = 16;

  @Override
  public int variantCount() {
    return 1;
  }

  /** The winner has all workers to itself. */
  @Override
  public int mostWorkers() {
    return MOST_WORKERS;
  }
}
