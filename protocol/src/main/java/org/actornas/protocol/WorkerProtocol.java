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
   * Answer to {@link ControllerProtocol.ReachedRung}: the worker must stop the program that it runs
   * for this lease. The worker then reports the result that the program had at the rung. If the
   * program has already ended, the worker reports the final result instead.
   */
  record StopEvaluation(Lease.LeaseId lease) implements WorkerProtocol {}

  /**
   * Answer to {@link ControllerProtocol.StepsTaken}: the worker and its team should stop training,
   * and report the model as it is.
   */
  record EndLease(Lease.LeaseId lease) implements WorkerProtocol {}

  /** The controller rejects the worker, because the worker and the search use different corpora. */
  record WorkerRejected(String reason) implements WorkerProtocol {}

  /** Answer to {@link ControllerProtocol.WithdrawRequest}: no lease is on its way. */
  record Dismissed() implements WorkerProtocol {}

  /**
   * The search has ended, so there is no more work. This message may arrive twice, or after the
   * worker has stopped.
   */
  record SearchEnded() implements WorkerProtocol, DeadLetterSuppression {}
}
