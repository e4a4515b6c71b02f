package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Estimates the remaining time for work that consists of roughly equal pieces. */
public final class Countdown {
  private final double total;
  private final LongSupplier nanoTime;
  private final double doneBefore;
  private final long began;
  private double earlierNanos;

  /**
   * Starts to measure.
   *
   * @param doneBefore the number of pieces that are done already
   * @param nanoTime a monotonic clock
   */
  public Countdown(double doneBefore, double total, LongSupplier nanoTime) {
    this.doneBefore = doneBefore;
    this.total = total;
    this.nanoTime = nanoTime;
    this.began = nanoTime.getAsLong();
  }

  /** Notes the time of the whole work so far, which includes that before a resume. */
  void hasUsed(double seconds) {
    earlierNanos = 1e9 * seconds - (double) (nanoTime.getAsLong() - began);
  }

  /** The remaining time, such as {@code 4m 05s}; a hyphen while there is no estimate. */
  public String left(double done) {
    return left(done, Double.POSITIVE_INFINITY);
  }

  /** The remaining time of work that may take at most some seconds in all. */
  String left(double done, double mostSeconds) {
    double elapsed = nanoTime.getAsLong() - began;
    return done <= doneBefore
        ? "-"
        : Numbers.duration(
            Duration.ofNanos(
                (long)
                    Math.min(
                        elapsed * (total - done) / (done - doneBefore),
                        Math.max(0, 1e9 * mostSeconds - earlierNanos - elapsed))));
  }
}
