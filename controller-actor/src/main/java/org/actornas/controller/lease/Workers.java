package org.actornas.controller.lease;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.WorkerDescription;

/**
 * The workers of a search, and the order in which they wait for work.
 *
 * @param <W> the type of a worker's address, for example {@code ActorRef}
 */
final class Workers<W> {
  private final Map<String, Entry<W>> known = new LinkedHashMap<>();
  private final Deque<String> waiting = new ArrayDeque<>();

  static final class Entry<W> {
    final WorkerDescription description;
    final W ref;
    private long tasksDone;
    private OptionalLong lostTask = OptionalLong.empty();

    Entry(WorkerDescription description, W ref) {
      this.description = description;
      this.ref = ref;
    }
  }

  Optional<Entry<W>> find(String id) {
    return Optional.ofNullable(known.get(id));
  }

  /** Whether a worker with this id and this address is known. */
  boolean isThere(String id, W ref) {
    return find(id).filter(worker -> worker.ref.equals(ref)).isPresent();
  }

  void join(Entry<W> worker) {
    known.put(worker.description.id(), worker);
  }

  void leave(String id) {
    known.remove(id);
    waitsNoMore(id);
  }

  boolean isWaiting(String id) {
    return waiting.contains(id);
  }

  Set<String> ids() {
    return known.keySet();
  }

  boolean isAnyWaiting(Predicate<String> which) {
    return waiting.stream().anyMatch(which);
  }

  void waitsNoMore(String id) {
    waiting.remove(id);
  }

  /** Puts a worker at the end of the queue unless it is already waiting. */
  void waits(String id) {
    if (!waiting.contains(id)) {
      waiting.addLast(id);
    }
  }

  /**
   * Returns the longest-waiting worker for which a task is available. Workers without a lease go
   * first, and then those with a low rank.
   *
   * @param busy the workers that have a lease
   * @param isWanted whether a worker should get any task
   * @param hasTask whether there is a task for a worker
   */
  Optional<Entry<W>> firstWaiting(
      Set<String> busy,
      Predicate<String> isWanted,
      Predicate<String> hasTask,
      ToDoubleFunction<String> rank) {
    return waiting.stream()
        .filter(isWanted)
        .sorted(Comparator.<String, Boolean>comparing(busy::contains).thenComparingDouble(rank))
        .filter(hasTask)
        .findFirst()
        .flatMap(this::find);
  }

  /** The workers that wait for work and have no lease, those with a low rank first. */
  List<Entry<W>> idle(Set<String> busy, ToDoubleFunction<String> rank) {
    return waiting.stream()
        .filter(id -> !busy.contains(id))
        .sorted(Comparator.comparingDouble(rank))
        .flatMap(id -> find(id).stream())
        .toList();
  }

  void taskDone(String id) {
    find(id)
        .ifPresent(
            worker -> {
              worker.tasksDone++;
              worker.lostTask = OptionalLong.empty();
            });
  }

  void taskLost(String id, long task) {
    find(id).ifPresent(worker -> worker.lostTask = OptionalLong.of(task));
  }

  /** The task that a worker has lost last; empty if it has finished a task since. */
  OptionalLong lostTask(String id) {
    return find(id).map(worker -> worker.lostTask).orElse(OptionalLong.empty());
  }

  Collection<Entry<W>> all() {
    return List.copyOf(known.values());
  }

  /**
   * The status of all workers, in the order in which they joined.
   *
   * @param held the lease of each worker
   * @param idle a function that explains why a worker has no lease
   */
  List<WorkerStatus> statuses(
      Map<String, WorkerStatus.HeldLease> held, UnaryOperator<String> idle) {
    List<WorkerStatus> statuses = new ArrayList<>();
    known.forEach(
        (id, worker) ->
            statuses.add(
                new WorkerStatus(
                    id,
                    worker.description.device(),
                    Optional.ofNullable(held.get(id)),
                    worker.tasksDone,
                    held.containsKey(id) ? "" : idle.apply(id))));
    return statuses;
  }
}
