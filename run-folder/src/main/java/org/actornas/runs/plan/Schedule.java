package org.actornas.runs.plan;

/** The order of shared training and controller steps in an epoch. */
public enum Schedule {
  /** All shared training first, then all controller steps, as in the paper. */
  ALTERNATING,
  /**
   * Shared training and controller steps run concurrently, with the steps spread evenly across the
   * epoch. The training of the next epoch may begin before the last steps are done.
   */
  OVERLAPPED
}
