package org.actornas.controller.scaling;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.status.Limit;

/**
 * Adds up what the workers spend their time on, over the current and the previous epoch. Times are
 * nanoseconds from a monotonic clock.
 */
final class TimeUse {
  /** Workers that compute this share of their time wait for nothing in particular. */
  private static final double BUSY = 2.0 / 3;

  /** The factor by which the estimate must differ from the advice to change it. */
  private static final double HYSTERESIS = 1.25;

  private Map<Limit.Cause, Double> previous = Map.of();
  private Map<Limit.Cause, Double> current = new EnumMap<>(Limit.Cause.class);
  private Moment moment = new Moment(0, 0, Limit.Cause.POLICY);
  private long since;
  private boolean hasResult;

  /** The most workers that would still compute half of their time, as last measured. */
  private int paying = PhasePlan.MOST;

  /**
   * What the workers do at one time.
   *
   * @param busy the number of workers with a lease
   * @param idleFor why the other workers have none
   */
  record Moment(int workers, int busy, Limit.Cause idleFor) {}

  /**
   * Notes what the workers do from now on. If their number changes, the measurement starts anew.
   */
  void enter(Moment next, long now) {
    double passed = (double) (now - since);
    add(Limit.Cause.COMPUTING, passed * moment.busy());
    add(moment.idleFor(), passed * (moment.workers() - moment.busy()));
    if (next.workers() != moment.workers()) {
      previous = Map.of();
      current.clear();
      hasResult = false;
    }
    moment = next;
    since = now;
  }

  /** Stops measuring until the next {@link #enter}. */
  void rest(long now) {
    enter(new Moment(0, 0, Limit.Cause.POLICY), now);
  }

  /** Notes a result or a tally, and how long its worker has waited in spite of a lease. */
  void waited(Duration time, Limit.Cause cause) {
    add(Limit.Cause.COMPUTING, (double) -time.toNanos());
    add(cause, (double) time.toNanos());
    hasResult = true;
  }

  void epochEnded() {
    previous = current;
    current = new EnumMap<>(Limit.Cause.class);
  }

  private void add(Limit.Cause cause, double nanos) {
    current.merge(cause, nanos, Double::sum);
  }

  private double spent(Limit.Cause cause) {
    return Math.max(0, previous.getOrDefault(cause, 0.0) + current.getOrDefault(cause, 0.0));
  }

  /** Forgets all measurements, because a phase with other limits begins. */
  void restart() {
    previous = Map.of();
    current.clear();
    hasResult = false;
    paying = PhasePlan.MOST;
  }

  /**
   * Estimates how many workers are useful. If n workers compute a share c of their time, and
   * further ones do not shorten the rest, then {@code n c / (1 - c)} workers compute half of their
   * time. More than that do not pay.
   *
   * @param most the most workers that have a task at the same time
   * @param ifEnough the cause if the workers are busy, and there is no task for another one
   */
  Advice advice(int most, Limit.Cause ifEnough) {
    double all = Stream.of(Limit.Cause.values()).mapToDouble(this::spent).sum();
    int workers = moment.workers();
    if (!hasResult || all == 0 || workers == 0) {
      return new Advice(Math.min(most, Math.max(workers, paying)), Optional.empty());
    }
    double computing = spent(Limit.Cause.COMPUTING) / all;
    double estimate = workers * computing / (1 - computing);
    if (HYSTERESIS * estimate < paying
        || estimate >= HYSTERESIS * (Math.max(workers, paying) + 1)) {
      paying = (int) Math.min(PhasePlan.MOST, estimate);
    }
    int useful = Math.min(most, Math.max(workers, paying));
    Limit.Cause cause =
        useful > workers ? Limit.Cause.COMPUTING : computing >= BUSY ? ifEnough : longestWait();
    return new Advice(useful, Optional.of(new Limit(cause, computing)));
  }

  private Limit.Cause longestWait() {
    return Stream.of(Limit.Cause.values())
        .filter(cause -> cause != Limit.Cause.COMPUTING)
        .max(Comparator.comparingDouble(this::spent))
        .orElseThrow();
  }
}
