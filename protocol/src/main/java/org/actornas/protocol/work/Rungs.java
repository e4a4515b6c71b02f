package org.actornas.protocol.work;

/**
 * The training steps at which a program's reward is compared with the rewards of other programs at
 * the same step. Programs with low rewards are stopped. Rung 0 is at a given step f, rung 1 at 3 f,
 * rung 2 at 9 f and so on.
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
   * @param first the step of rung 0; 0 if there are no rungs
   */
  public static int reached(long first, long step) {
    int rung = -1;
    for (long left = first > 0 ? step / first : 0; left > 0; left /= FACTOR) {
      rung++;
    }
    return rung;
  }
}
