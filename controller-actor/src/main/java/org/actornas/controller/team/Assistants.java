package org.actornas.controller.team;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.actornas.controller.task.Task;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.Lease.LeaseId;

/**
 * The workers that share the lease of another one, to train a model of the finals together. Only
 * the holder's result counts. If one of them is lost, all lose the lease. Times are nanoseconds
 * from a monotonic clock.
 */
public final class Assistants {
  private final long timeoutNanos;
  private final Map<String, Seat> seats = new TreeMap<>();
  private final Map<String, Long> deadlines = new HashMap<>();

  public record Seat(String worker, LeaseId lease, String holder, Task task) {}

  public Assistants(long timeoutNanos) {
    this.timeoutNanos = timeoutNanos;
  }

  public void add(Seat seat, long now) {
    seats.put(seat.worker(), seat);
    deadlines.put(seat.worker(), now + timeoutNanos);
  }

  public Optional<Seat> of(String worker) {
    return Optional.ofNullable(seats.get(worker));
  }

  public Optional<Seat> of(String worker, LeaseId lease) {
    return of(worker).filter(seat -> seat.lease().equals(lease));
  }

  /** Extends a worker's part in a lease. Returns false if it has none. */
  public boolean renew(LeaseId lease, String worker, long now) {
    of(worker, lease).ifPresent(seat -> add(seat, now));
    return of(worker, lease).isPresent();
  }

  public void finished(String worker) {
    seats.remove(worker);
    deadlines.remove(worker);
  }

  /** Ends the parts of all assistants of a task, and returns them. */
  public List<Seat> release(Task task) {
    List<Seat> released = seats.values().stream().filter(s -> s.task().id() == task.id()).toList();
    released.forEach(seat -> finished(seat.worker()));
    return released;
  }

  public List<Seat> expired(long now) {
    return seats.values().stream()
        .filter(seat -> now - deadlines.getOrDefault(seat.worker(), now) > 0)
        .toList();
  }

  /** The lease of each assistant. */
  public Map<String, WorkerStatus.HeldLease> held() {
    Map<String, WorkerStatus.HeldLease> held = new HashMap<>();
    seats.forEach(
        (worker, seat) ->
            held.put(worker, new WorkerStatus.HeldLease(seat.lease(), seat.task().kind())));
    return held;
  }
}
