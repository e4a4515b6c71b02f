package org.actornas.worker;

/**
 * The total time that a worker has spent computing. Any thread may read it, even while the worker
 * computes. All times are in nanoseconds, from one monotonic clock.
 */
public final class BusyTime {
  private long nanos;

  /**
   * The number of calls in progress. Exceeds 1 if a call from before the worker's restart is still
   * hanging.
   */
  private int calls;

  synchronized void begin(long now) {
    calls++;
    nanos -= now;
  }

  synchronized void end(long now) {
    calls--;
    nanos += now;
  }

  /** Returns the total time, including calls in progress. */
  public synchronized long nanos(long now) {
    return nanos + calls * now;
  }
}
