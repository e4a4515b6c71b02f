package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Estimates the remaining time for work that consists of roughly equal pieces. */
public final class Countdown {
  private final double total;
  private final LongSupplier nanoTime;
  private final long began;

  /** Starts to measure with a monotonic clock. */
  public Countdown(double total, LongSupplier nanoTime) {
    this.total = total;
    this.nanoTime = nanoTime;
    this.began = nanoTime.getAsLong();
  }

  /** The remaining time, such as {@code 4m 05s}, once some pieces are done. */
  public String left(double done) {
    double elapsed = nanoTime.getAsLong() - began;
    return Numbers.duration(Duration.ofNanos((long) (elapsed * (total - done) / done)));
  }
}
