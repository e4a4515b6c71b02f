package org.actornas.search.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Virtual time, random numbers and a network. At first messages are lost, delayed, duplicated and
 * reordered. After {@link #calmFrom} each message arrives once and in order. Equal seeds give equal
 * schedules.
 */
final class World {
  /** The lease timeout. */
  static final long TIMEOUT = 120;

  private static final double[] RATES = {0, 0.02, 0.1, 0.25};
  private static final long FAIR_DELAY = 5;

  private final SplittableRandom random;
  private final PriorityQueue<Event> agenda = new PriorityQueue<>();
  private final boolean isTraced;
  private final List<String> trace = new ArrayList<>();
  private final double lost;
  private final double doubled;
  private final double late;
  private final long calmFrom;
  private long now;
  private long scheduled;

  /** A scheduled event. Simultaneous events run in the order in which they were scheduled. */
  private record Event(long time, long order, Runnable action) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(time, other.time);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }

  World(long seed, boolean isTraced) {
    this.random = new SplittableRandom(seed);
    this.isTraced = isTraced;
    this.lost = RATES[random.nextInt(RATES.length)];
    this.doubled = RATES[random.nextInt(RATES.length)];
    this.late = RATES[random.nextInt(RATES.length)];
    this.calmFrom = TIMEOUT * (2 + random.nextInt(30));
  }

  long now() {
    return now;
  }

  /** The time after which nothing fails any more. */
  long calmFrom() {
    return calmFrom;
  }

  boolean isCalm() {
    return now >= calmFrom;
  }

  /** Returns a random number from 0 to bound - 1. */
  long below(long bound) {
    return random.nextLong(bound);
  }

  /** Returns true with the given probability, but never after {@link #calmFrom}. */
  boolean happens(double probability) {
    return !isCalm() && random.nextDouble() < probability;
  }

  boolean coin() {
    return random.nextBoolean();
  }

  void after(long delay, Runnable action) {
    agenda.add(new Event(now + delay, scheduled++, action));
  }

  void send(Supplier<String> message, Runnable delivery) {
    if (happens(lost)) {
      note(() -> "LOST " + message.get());
      return;
    }
    after(delay(), () -> deliver(message, delivery));
    while (happens(doubled)) {
      long longest = TIMEOUT * (coin() ? 2 : 40);
      after(delay() + below(longest), () -> deliver(message, delivery));
    }
  }

  private void deliver(Supplier<String> message, Runnable delivery) {
    note(message);
    delivery.run();
  }

  private long delay() {
    if (isCalm()) {
      return FAIR_DELAY;
    }
    return happens(late) ? below(3 * TIMEOUT) : 1 + below(2 * FAIR_DELAY);
  }

  /** Runs the next event. */
  void step() {
    Event next = agenda.remove();
    now = next.time();
    next.action().run();
  }

  void note(Supplier<String> what) {
    if (isTraced) {
      trace.add("%6d %s".formatted(now, what.get()));
    }
  }

  /** The recorded events. */
  List<String> trace() {
    return trace;
  }
}
