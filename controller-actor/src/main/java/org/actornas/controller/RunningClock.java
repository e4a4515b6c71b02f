package org.actornas.controller;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A monotonic clock that excludes the time during which the process was suspended, for example by
 * Ctrl-Z, {@code docker pause} or a sleeping laptop. With an ordinary clock, all leases would
 * expire when the process continues, before any worker could renew its lease.
 */
public final class RunningClock implements LongSupplier {
  private final LongSupplier nanoTime;
  private final long maxGap;
  private long lastReading;
  private long now;

  /**
   * @param nanoTime a monotonic clock
   * @param maxGap the most that this clock advances between two readings
   */
  public RunningClock(LongSupplier nanoTime, Duration maxGap) {
    this.nanoTime = nanoTime;
    this.maxGap = maxGap.toNanos();
    this.lastReading = nanoTime.getAsLong();
  }

  /**
   * Returns the nanoseconds since this clock was created, without the time in which the process was
   * suspended.
   */
  @Override
  public long getAsLong() {
    long reading = nanoTime.getAsLong();
    now += Math.min(reading - lastReading, maxGap);
    lastReading = reading;
    return now;
  }
}
