package org.actornas.protocol;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.Claim;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.WorkerDescription;

/** Messages to the controller, from workers and users. */
public sealed interface ControllerProtocol extends WireMessage {

  /**
   * A worker requests a lease. It may repeat the request. The controller answers with {@link
   * WorkerProtocol.LeaseGranted} when there is work. If the worker has the wrong corpus, the answer
   * is {@link WorkerProtocol.WorkerRejected}. If the search has ended, the answer is {@link
   * WorkerProtocol.SearchEnded}. Idle workers are served first.
   *
   * @param currentLease the lease that the worker has nearly finished; empty if the worker is idle.
   *     The controller ends all other leases of the worker, because the worker either never
   *     received them or abandoned them
   */
  record RequestWork(
      WorkerDescription worker, Optional<LeaseId> currentLease, ActorRef<WorkerProtocol> replyTo)
      implements ControllerProtocol {}

  /**
   * A worker withdraws its request for work. Answered by {@link WorkerProtocol.Dismissed}, unless a
   * lease is on its way to the worker. In that case the worker must complete the lease.
   *
   * @param currentLease the lease that the worker is still working on; empty if the worker is idle
   */
  record WithdrawRequest(
      String workerId, Optional<LeaseId> currentLease, ActorRef<WorkerProtocol> replyTo)
      implements ControllerProtocol {}

  /**
   * A worker renews its lease. Answered by {@link WorkerProtocol.LeaseRevoked} if the worker has
   * lost the lease; otherwise not answered.
   */
  record RenewLease(LeaseId lease, String workerId, ActorRef<WorkerProtocol> replyTo)
      implements ControllerProtocol {}

  /**
   * The program that evaluates an architecture has reached a {@linkplain
   * org.actornas.protocol.work.Rungs rung}. Answered by {@link WorkerProtocol.StopEvaluation} if
   * the program must stop; otherwise not answered.
   */
  record ReachedRung(
      LeaseId lease, String workerId, int rung, Report report, ActorRef<WorkerProtocol> replyTo)
      implements ControllerProtocol {}

  /**
   * A worker that trains a model reports its steps, about once a second. Answered by {@link
   * WorkerProtocol.EndLease} if the lease should end early; otherwise not answered.
   */
  record StepsTaken(
      LeaseId lease, String workerId, StepTally tally, ActorRef<WorkerProtocol> replyTo)
      implements ControllerProtocol {}

  /**
   * A worker reports the result of a lease. Not answered. Only the first result of a task counts.
   *
   * @param transfer how long the worker has waited for the store of weights since its last result
   * @param compiling how long it has waited for the compiler in its leases since then
   */
  record WorkDone(
      LeaseId lease, String workerId, Outcome outcome, Duration transfer, Duration compiling)
      implements ControllerProtocol {
    public WorkDone(LeaseId lease, String workerId, Outcome outcome, Duration transfer) {
      this(lease, workerId, outcome, transfer, Duration.ZERO);
    }
  }

  /**
   * A worker gives back a lease that it could not complete. Not answered. The controller leases the
   * task again.
   *
   * @param lost whether the failure is unrelated to the task, for example because the store does
   *     not answer. Such a failure does not count towards {@code workers.max-attempts}
   */
  record WorkFailed(LeaseId lease, String workerId, String reason, boolean lost)
      implements ControllerProtocol {}

  /** A user asks for the state of the search. Answered by {@link Status}. */
  record GetStatus(ActorRef<Status> replyTo) implements ControllerProtocol {}

  /** A user ends the search early and keeps the best result so far. Not answered. */
  record StopSearch(String reason) implements ControllerProtocol {}

  /** A user pauses the search: workers finish their leases and get no new ones. Not answered. */
  record PauseSearch() implements ControllerProtocol {}

  /** A user continues a paused search. Not answered. */
  record ContinueSearch() implements ControllerProtocol {}

  /**
   * The host names the nodes that work on the search, or prepare for it. Not answered.
   *
   * @param workers the number of their workers
   */
  record ExpectNodes(List<String> nodes, int workers) implements ControllerProtocol {}

  /** A new leader names the trials that workers have kept running. Not answered. */
  record ReserveTasks(List<Claim> claims) implements ControllerProtocol {}

  /**
   * Answer to {@link GetStatus}.
   *
   * @param standing the progress of the search
   * @param workers the workers that have requested work and are still running
   * @param lastFailure the most recent reason why a lease was lost or a worker was rejected; empty
   *     if nothing has failed. While checkpoints are failing, the checkpoint error is reported
   *     instead
   * @param failureSeconds the time since the last failure; 0 while checkpoints are failing
   * @param checkpointSeconds the time since the last checkpoint. If there is no checkpoint yet, the
   *     time counts from the controller's start. The value is NaN if no controller is running
   * @param checkpointFails whether the last attempt to save a checkpoint failed
   * @param limit what limits the speed; empty until the present workers have finished a task
   * @param usefulWorkers the most workers that would make the search end sooner now, however many
   *     it has; 0 if it is paused or over, or if no controller is running
   */
  record Status(
      Standing standing,
      List<WorkerStatus> workers,
      String lastFailure,
      double failureSeconds,
      double checkpointSeconds,
      boolean checkpointFails,
      Optional<Limit> limit,
      int usefulWorkers)
      implements WireMessage {
    public Status {
      workers = List.copyOf(workers);
    }

    /** The status of a search whose limit is unknown. */
    public Status(
        Standing standing,
        List<WorkerStatus> workers,
        String lastFailure,
        double failureSeconds,
        double checkpointSeconds,
        boolean checkpointFails) {
      this(
          standing,
          workers,
          lastFailure,
          failureSeconds,
          checkpointSeconds,
          checkpointFails,
          Optional.empty(),
          0);
    }
  }
}
