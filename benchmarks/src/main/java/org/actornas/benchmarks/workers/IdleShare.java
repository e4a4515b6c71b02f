package org.actornas.benchmarks.workers;

import java.util.List;

/**
 * The fraction of time that workers were idle. The measurement lasts from the start of the first
 * task to the start of the last one. After that, workers have no task to wait for.
 *
 * @param meanTaskSeconds the mean compute time per task
 * @param share the idle fraction, 0 to 1
 */
record IdleShare(int tasks, double meanTaskSeconds, double share) {

  /** The start and end of a task's computation, in nanoseconds. */
  record Busy(long begin, long end) {}

  /**
   * Computes the idle fraction, assuming that each worker ran one task at a time.
   *
   * @param busy the times of at least two tasks, in any order
   */
  static IdleShare of(int workers, List<Busy> busy) {
    long from = busy.stream().mapToLong(Busy::begin).min().orElseThrow();
    long to = busy.stream().mapToLong(Busy::begin).max().orElseThrow();
    double computed =
        busy.stream().mapToLong(task -> Math.min(task.end(), to) - task.begin()).sum();
    double mean =
        busy.stream().mapToLong(task -> task.end() - task.begin()).average().orElseThrow();
    return new IdleShare(busy.size(), mean / 1e9, 1 - computed / ((double) workers * (to - from)));
  }
}
