package org.actornas.controller.search;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.protocol.work.StreamCursor;

/**
 * A pool of cursors for shared training. A cursor is a read position in the training text. Tasks
 * that run at the same time have different cursors. There are at least two cursors. A task
 * continues where the last task with the same cursor ended. A cursor wraps around at the end of the
 * text. A new cursor starts far from the places where the others started. Cursors are used in
 * rotation, so that all of them advance even if there are fewer tasks than cursors.
 */
final class CursorPool {
  /**
   * The minimum number of cursors, which equals the number of leases that a worker can hold. With a
   * lower minimum, the result of a search would depend on when the first worker requests its second
   * lease.
   */
  private static final int FEWEST = 2;

  private final int length;
  private final int steps;
  private final SortedMap<Integer, StreamCursor> cursors = new TreeMap<>();
  private final Map<Long, Integer> assigned = new HashMap<>();

  /** Cursors that no task uses, in the order in which they became free. */
  private final Deque<Integer> resting = new ArrayDeque<>();

  /**
   * @param length the number of positions in a training stream
   * @param steps the number of time steps T in a minibatch. Cursors start at multiples of T
   */
  CursorPool(int length, int steps) {
    this.length = length;
    this.steps = steps;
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
    cursors.computeIfAbsent(cursor, id -> new StreamCursor(id, start(id), new float[0]));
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

  /**
   * Returns where a new cursor starts. The start positions follow the van der Corput sequence: 0,
   * 1/2, 1/4, 3/4, 1/8 ... of the stream.
   */
  private int start(int id) {
    double fraction = 0;
    double digit = 0.5;
    for (int rest = id; rest > 0; rest /= 2) {
      fraction += digit * (rest % 2);
      digit /= 2;
    }
    return (int) (fraction * length) / steps * steps;
  }
}
