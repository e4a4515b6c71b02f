package org.actornas.benchmarks.workers;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The clock and the agenda of a simulation. Times are nanoseconds. */
final class VirtualTime {
  private final PriorityQueue<Event> agenda =
      new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::order));
  private long now;
  private long scheduled;

  private record Event(long time, long order, Runnable action) {}

  long now() {
    return now;
  }

  void after(long delay, Runnable action) {
    agenda.add(new Event(now + delay, scheduled++, action));
  }

  /** Runs the next event. */
  void step() {
    Event next = agenda.remove();
    now = next.time();
    next.action().run();
  }

  /** A thread or a device that does one thing after another. */
  final class Lane {
    private long freeAt;

    /** Queues work, and runs an action at its end. */
    void work(long nanos, Runnable done) {
      freeAt = Math.max(freeAt, now) + nanos;
      after(freeAt - now, done);
    }

    /** Computes now, and passes the result on when the lane would have it. */
    <T> void compute(Supplier<T> computation, Consumer<T> done) {
      long began = System.nanoTime();
      T result = computation.get();
      work(System.nanoTime() - began, () -> done.accept(result));
    }

    void compute(Runnable computation) {
      compute(
          () -> {
            computation.run();
            return true;
          },
          done -> {});
    }
  }

  /** One direction of a network link. All transfers get the same share of it. */
  final class Link {
    private final double bytesPerNano;

    /** The transfers, by the value of {@link #served} at which they end. */
    private final PriorityQueue<Event> transfers = new PriorityQueue<>(agenda.comparator());

    /** The bytes that a transfer would have got if it had run from the beginning. */
    private double served;

    private long since;
    private long plan;

    Link(double bytesPerNano) {
      this.bytesPerNano = bytesPerNano;
    }

    void send(long bytes, Runnable arrived) {
      serve();
      transfers.add(new Event((long) served + bytes, scheduled++, arrived));
      planNextEnd();
    }

    private void serve() {
      served += transfers.isEmpty() ? 0 : (double) (now - since) * bytesPerNano / transfers.size();
      since = now;
    }

    private void planNextEnd() {
      long current = ++plan;
      if (!transfers.isEmpty()) {
        double left = Math.max(0, (double) transfers.element().time() - served);
        after(
            (long) (left * transfers.size() / bytesPerNano),
            () -> {
              if (plan == current) {
                serve();
                Runnable arrived = transfers.remove().action();
                planNextEnd();
                arrived.run();
              }
            });
      }
    }
  }
}
