package org.actornas.controller.core;

/**
 * Estimates how long the remaining epochs take, from the last one. The time in which no worker
 * could work is left out. Times are nanoseconds from a monotonic clock.
 */
final class EpochTime {
  private double inEpoch;
  private double ofLast = Double.NaN;

  /** The time that all workers together have computed in this epoch, and in the last one. */
  private double computed;

  private double computedInLast;
  private double workerTime;
  private double workersOfLast;
  private int workers;
  private int busy;
  private long since;

  /**
   * Notes the workers from now on.
   *
   * @param present those that are useful; 0 while no task may be leased
   */
  void observe(int present, int withLease, long now) {
    double passed = workers == 0 ? 0 : (double) (now - since);
    inEpoch += passed;
    workerTime += passed * workers;
    computed += passed * busy;
    workers = present;
    busy = withLease;
    since = now;
  }

  void epochEnded(long now) {
    observe(workers, busy, now);
    if (inEpoch > 0) {
      ofLast = inEpoch;
      computedInLast = computed;
      workersOfLast = workerTime / inEpoch;
    }
    inEpoch = 0;
    computed = 0;
    workerTime = 0;
  }

  /**
   * Returns the time of some epochs, the first of which is under way; NaN until one has ended. Only
   * the computing gets shorter with more workers.
   */
  double nanos(int epochs, int usefulWorkers) {
    double each = ofLast + computedInLast * (1.0 / usefulWorkers - 1 / workersOfLast);
    return epochs * each - Math.min(inEpoch, each);
  }
}
