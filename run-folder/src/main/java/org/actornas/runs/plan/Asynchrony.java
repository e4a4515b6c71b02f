package org.actornas.runs.plan;

/**
 * How much of a search runs in parallel, and how the policy learns from stale rewards. The
 * staleness of a step is the number of policy updates since its cells were sampled.
 *
 * @param schedule the order of shared training and controller steps
 * @param maxLag the limit L on how far sampling may run ahead of learning. Steps may be sampled
 *     only if at most L earlier steps still await their policy update. In {@link
 *     Schedule#ALTERNATING}, the staleness is then at most L. If L is 0, learning is strictly
 *     on-policy
 * @param maxStaleness the staleness above which a step is dropped. Applies only to {@link
 *     Schedule#OVERLAPPED}
 * @param maxImportanceWeight the cap on a stale cell's importance weight, at least 1. The weight is
 *     the cell's current probability divided by its probability when it was sampled
 */
public record Asynchrony(
    Schedule schedule, int maxLag, int maxStaleness, double maxImportanceWeight) {
  public Asynchrony {
    if (maxLag < 0 || maxStaleness < 0 || !(maxImportanceWeight >= 1)) {
      throw new IllegalArgumentException(
          "a lag of %d, a staleness of %d or a weight of %s makes no sense"
              .formatted(maxLag, maxStaleness, maxImportanceWeight));
    }
  }

  public boolean isOverlapped() {
    return schedule == Schedule.OVERLAPPED;
  }
}
