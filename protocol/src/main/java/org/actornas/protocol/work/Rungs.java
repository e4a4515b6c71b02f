package org.actornas.protocol.work;

/**
 * The schedule for early stopping. A rung is a training step at which the rewards of programs are
 * compared. Programs with low rewards are stopped. If rung 0 is at step f, then rung 1 is at step
 * 3f, rung 2 is at step 9f, and so on.
 */
public final class Rungs {
  /**
   * The ratio between the steps of consecutive rungs. At each rung, one in {@code FACTOR} programs
   * continues.
   */
  public static final int FACTOR = 3;

  private Rungs() {}

  /**
   * Returns the last rung that a program has reached; -1 if it has not reached rung 0.
   *
   * @param first the training step of the first rung, or 0 if there are no rungs
   */
  public static int reached(long first, long step) {
    int rung = -1;
    for (long left = first > 0 ? step / first : 0; left > 0; left /= FACTOR) {
      rung++;
    }
    return rung;
  }
}
