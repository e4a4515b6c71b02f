package org.actornas.protocol.trial;

import java.util.Collection;

/**
 * What counts of a result if there are trade-offs. Strategies that need a single number count the
 * results that beat it.
 *
 * @param progress as in {@link org.actornas.protocol.work.Report#progress}
 */
@SuppressWarnings("ArrayRecordComponent")
public record Merit(int progress, double violation, double[] costs) {

  /** Whether this result got further, else is closer to the constraints, else dominates. */
  public boolean beats(Merit other) {
    if (progress != other.progress) {
      return progress > other.progress;
    }
    return violation == other.violation
        ? Objectives.dominates(costs, other.costs)
        : violation < other.violation;
  }

  /** The share of worse results minus that of better ones, from -1 to 1; 0 if there are none. */
  public double rankAmong(Collection<Merit> all) {
    return all.stream()
        .mapToInt(other -> beats(other) ? 1 : other.beats(this) ? -1 : 0)
        .average()
        .orElse(0);
  }
}
