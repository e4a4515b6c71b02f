package org.actornas.controller.schedule;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.actornas.protocol.work.StreamCursor;

/**
 * A pool of cursors for shared training. A cursor is a place in the training data. Tasks that run
 * at the same time have different cursors. There are at least two cursors. A task continues where
 * the last task with the same cursor ended. Cursors are used in rotation, so that all of them
 * advance even if there are fewer tasks than cursors.
 */
final class CursorPool {
  /**
   * The minimum number of cursors, which equals the number of leases that a worker can hold. With a
   * lower minimum, the result of a search would depend on when the first worker requests its second
   * lease.
   */
  private static final int FEWEST = 2;

  private final IntFunction<StreamCursor> starts;
  private final SortedMap<Integer, StreamCursor> cursors = new TreeMap<>();
  private final Map<Long, Integer> assigned = new HashMap<>();

  /** Cursors that no task uses, in the order in which they became free. */
  private final Deque<Integer> resting = new ArrayDeque<>();

  /**
   * @param starts returns a new cursor with a given id
   */
  CursorPool(IntFunction<StreamCursor> starts) {
    this.starts = starts;
  }

  /**
   * Assigns a cursor to a task until the task is done. Takes the cursor that has been free longest,
   * or creates one.
   */
  void assign(long taskId) {
    boolean needsNew = resting.isEmpty() || cursors.size() < FEWEST;
    assign(taskId, needsNew ? cursors.size() : resting.getFirst());
  }

  private void assign(long taskId, int cursor) {
    if (assigned.containsKey(taskId) || assigned.containsValue(cursor)) {
      throw new IllegalStateException(
          "task %d or cursor %d is assigned already: %s".formatted(taskId, cursor, assigned));
    }
    cursors.computeIfAbsent(cursor, starts::apply);
    resting.remove(cursor);
    assigned.put(taskId, cursor);
  }

  /** The number of cursors in use. */
  int assigned() {
    return assigned.size();
  }

  /** Returns the cursor of a task; empty if it has none. */
  Optional<StreamCursor> of(long taskId) {
    return Optional.ofNullable(assigned.get(taskId)).map(this::standing);
  }

  /** Frees the cursor of a task that is done. */
  void done(long taskId, StreamCursor next) {
    Integer cursor = assigned.get(taskId);
    if (cursor == null || cursor != next.id()) {
      throw new IllegalStateException(
          "task %d brings cursor %d, but reads from %s".formatted(taskId, next.id(), cursor));
    }
    assigned.remove(taskId);
    resting.addLast(cursor);
    cursors.put(cursor, next);
  }

  private StreamCursor standing(int id) {
    StreamCursor cursor = cursors.get(id);
    if (cursor == null) {
      throw new IllegalStateException("there is no cursor " + id);
    }
    return cursor;
  }

  int size() {
    return cursors.size();
  }

  /**
   * A snapshot of the pool.
   *
   * @param resting the free cursors, in the order in which they became free
   * @param assigned the cursor of each open task that has been leased, by task
   */
  record Snapshot(List<StreamCursor> resting, Map<Long, StreamCursor> assigned) {}

  Snapshot snapshot() {
    Map<Long, StreamCursor> reading = new HashMap<>();
    assigned.forEach((task, cursor) -> reading.put(task, standing(cursor)));
    return new Snapshot(resting.stream().map(this::standing).toList(), reading);
  }

  void restore(Snapshot snapshot) {
    snapshot
        .resting()
        .forEach(
            cursor -> {
              cursors.put(cursor.id(), cursor);
              resting.addLast(cursor.id());
            });
    snapshot
        .assigned()
        .forEach(
            (task, cursor) -> {
              cursors.put(cursor.id(), cursor);
              assign(task, cursor.id());
            });
  }
}
