package org.actornas.protocol;

import akka.actor.DeadLetterSuppression;
import org.actornas.protocol.work.Lease;

/** Messages from the controller to a worker. */
public sealed interface WorkerProtocol extends WireMessage {

  /** Answer to {@link ControllerProtocol.RequestWork}. */
  record LeaseGranted(Lease lease) implements WorkerProtocol {}

  /**
   * The worker has lost the lease. If the worker still reports a result, the result counts only if
   * the task has no other result yet.
   */
  record LeaseRevoked(Lease.LeaseId lease) implements WorkerProtocol {}

  /**
   * Answer to {@link ControllerProtocol.ReachedRung}: the worker must stop the lease's program. The
   * worker then reports the result at the rung, or the final result if the program has already
   * ended.
   */
  record StopEvaluation(Lease.LeaseId lease) implements WorkerProtocol {}

  /** The controller rejects the worker, because its corpus differs from the search's. */
  record WorkerRejected(String reason) implements WorkerProtocol {}

  /** Answer to {@link ControllerProtocol.WithdrawRequest}: no lease is on its way. */
  record Dismissed() implements WorkerProtocol {}

  /**
   * The search has ended, so there is no more work. This message may arrive twice, or after the
   * worker has stopped.
   */
  record SearchEnded() implements WorkerProtocol, DeadLetterSuppression {}
}
