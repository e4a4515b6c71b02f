package org.actornas.controller.core;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.actornas.protocol.trial.Phase;

/**
 * Measures how long the phases and epochs of a search take. Times are nanoseconds from a monotonic
 * clock.
 */
public final class PhaseClock {
  private final Map<Phase, Long> spent = new EnumMap<>(Phase.class);
  private Phase running;
  private long phaseBegan;
  private long epochBegan;
  private boolean isHeld;

  /**
   * Starts with the first phase and epoch.
   *
   * @param earlier the nanoseconds that earlier processes spent in each phase
   */
  public PhaseClock(Phase first, Map<Phase, Long> earlier, long now) {
    this.spent.putAll(earlier);
    this.running = first;
    this.phaseBegan = now;
    this.epochBegan = now;
  }

  /** Records the current phase. Returns whether the phase has changed. */
  public boolean enter(Phase phase, long now) {
    if (phase == running) {
      return false;
    }
    book(now);
    running = phase;
    return true;
  }

  /** Ends an epoch and begins the next one. Returns how long the epoch took. */
  public Duration epochEnded(long now) {
    Duration took = Duration.ofNanos(now - epochBegan);
    epochBegan = now;
    return took;
  }

  /** The nanoseconds spent in each phase. */
  public Map<Phase, Long> spent(long now) {
    book(now);
    return Map.copyOf(spent);
  }

  /** Sets whether the time from now on is left out of the phases. */
  void hold(boolean held, long now) {
    book(now);
    isHeld = held;
  }

  private void book(long now) {
    spent.merge(running, isHeld ? 0 : now - phaseBegan, Long::sum);
    phaseBegan = now;
  }
}
