package org.actornas.controller.search;

/**
 * How much of a search runs in parallel, and how the policy learns from stale rewards. The
 * staleness of a step is the number of policy updates since its cells were sampled.
 *
 * @param schedule the order of shared training and controller steps
 * @param maxLag L: a step may be sampled only if at most L earlier steps still await their policy
 *     update. In {@link Schedule#ALTERNATING}, the staleness is then at most L. With 0, learning is
 *     strictly on-policy
 * @param maxStaleness the largest staleness of a step that the policy still learns from, in {@link
 *     Schedule#OVERLAPPED}
 * @param maxImportanceWeight c, at least 1: the weight of a stale cell is {@code min(pi_now /
 *     pi_then, c)}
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

  boolean isOverlapped() {
    return schedule == Schedule.OVERLAPPED;
  }
}
