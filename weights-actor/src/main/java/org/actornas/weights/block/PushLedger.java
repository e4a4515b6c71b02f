package org.actornas.weights.block;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.work.Outcome;

/**
 * Remembers the last pushes that the store has applied, so that a repeated task changes the weights
 * only once.
 *
 * <p>Each training task advances a cursor, which is a place in the training data. For each cursor,
 * the ledger stores only the last push and its outcome. That is enough, because a cursor belongs to
 * one task until the controller has accepted the outcome of this task. So only the last task of a
 * cursor can be repeated.
 *
 * <p>A worker that was slow or disconnected may still push an earlier task. The store ignores that
 * push. It recognizes an earlier task by its lower ID, because tasks receive cursors in the order
 * of their IDs.
 */
final class PushLedger {
  private final Map<Integer, Push> lastOfCursor = new HashMap<>();
  private long version;

  private record Push(long taskId, Outcome.Trained outcome) {}

  /**
   * @param version the number of pushes that were applied
   * @param lastPushes the outcomes of the latest pushes, keyed by task ID. There is one entry per
   *     cursor
   */
  PushLedger(long version, Map<Long, Outcome.Trained> lastPushes) {
    this.version = version;
    lastPushes.forEach(
        (taskId, outcome) -> lastOfCursor.put(outcome.next().id(), new Push(taskId, outcome)));
  }

  /**
   * The outcome of a task's push. It is empty if the task was not pushed, or if a later task with
   * the same cursor was pushed.
   */
  Optional<Outcome.Trained> outcomeOf(long taskId) {
    return lastOfCursor.values().stream()
        .filter(push -> push.taskId() == taskId)
        .findFirst()
        .map(Push::outcome);
  }

  /** Whether the store has already applied the push of a later task with the same cursor. */
  boolean isPast(long taskId, int cursor) {
    Push last = lastOfCursor.get(cursor);
    return last != null && taskId < last.taskId();
  }

  /** Records a task's first push. */
  void record(long taskId, Outcome.Trained outcome) {
    lastOfCursor.put(outcome.next().id(), new Push(taskId, outcome));
    version++;
  }

  /** How many pushes were applied. */
  long version() {
    return version;
  }

  /** The outcomes of the latest pushes, keyed by task ID. There is one entry per cursor. */
  Map<Long, Outcome.Trained> lastPushes() {
    Map<Long, Outcome.Trained> pushes = new HashMap<>();
    lastOfCursor.values().forEach(push -> pushes.put(push.taskId(), push.outcome()));
    return Map.copyOf(pushes);
  }
}
