package org.actornas.worker.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Tracks a worker's pending pulls and pushes to the weights store. */
final class StoreRequests {
  /**
   * The timeout is split into this many consecutive timers. If the process pauses for a long time,
   * as in a garbage collection, only one of the timers expires. The worker then still has time to
   * handle an answer that arrived during the pause.
   */
  private static final int PARTS = 4;

  private final Duration timeout;
  private final Consumer<WorkerAction> actions;
  private final Consumer<LeasedTask> onTimeout;
  private final Map<Long, LeasedTask> open = new HashMap<>();
  private long last;

  /**
   * @param actions the queue to which this class adds its timer requests
   * @param onTimeout receives each task whose request is not answered in time
   */
  StoreRequests(Duration timeout, Consumer<WorkerAction> actions, Consumer<LeasedTask> onTimeout) {
    this.timeout = timeout;
    this.actions = actions;
    this.onTimeout = onTimeout;
  }

  /** Opens a request for a task, and returns its number. */
  long open(LeasedTask task) {
    open.put(++last, task);
    await(last, PARTS);
    return last;
  }

  private void await(long request, int parts) {
    if (parts == 0) {
      close(request).ifPresent(onTimeout);
    } else if (open.containsKey(request)) {
      actions.accept(
          new WorkerAction.Remind(
              "answer " + request, timeout.dividedBy(PARTS), () -> await(request, parts - 1)));
    }
  }

  /** Closes a request and returns its task; empty if the request is no longer open. */
  Optional<LeasedTask> close(long request) {
    return Optional.ofNullable(open.remove(request));
  }

  void closeAll() {
    open.clear();
  }
}
