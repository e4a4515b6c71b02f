package org.actornas.protocol.status;

import java.util.Optional;
import org.actornas.protocol.work.Lease.LeaseId;

/**
 * One worker, as the controller sees it.
 *
 * @param id the worker's name, such as {@code worker-1}
 * @param device its device, such as {@code cpu}
 * @param lease the lease that the worker works on; empty if it has none
 * @param tasksDone the number of tasks whose results were accepted
 * @param idle the reason why the worker has no lease; empty if it has one
 */
public record WorkerStatus(
    String id, String device, Optional<HeldLease> lease, long tasksDone, String idle) {
  /** The tag that begins the reason of a worker that {@link #isSetAside}. */
  public static final String SET_ASIDE = "set aside: ";

  /**
   * A lease that a worker holds.
   *
   * @param kind the kind of the task, such as {@code train-shared}
   */
  public record HeldLease(LeaseId id, String kind) {}

  /** Whether the worker gets no tasks for now, because it fails where others succeed. */
  public boolean isSetAside() {
    return idle.startsWith(SET_ASIDE);
  }

  /** Returns whether the worker holds a lease. */
  public boolean busy() {
    return lease.isPresent();
  }
}
