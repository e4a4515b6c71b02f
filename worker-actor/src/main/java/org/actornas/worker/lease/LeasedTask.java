package org.actornas.worker.lease;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;

/**
 * Tracks a worker's progress on a leased task.
 *
 * <pre>
 *   WAITING ---> PULLING ---> COMPUTING ---> (done)
 *                                 \---> PUSHING ---> (done), for shared training
 *                             COMPUTING <--> MEETING, if several workers train one model
 *                PULLING ---> SEEDING ---> PULLING, if the store is empty
 * </pre>
 */
public final class LeasedTask {

  enum Stage {
    WAITING,
    PULLING,
    SEEDING,
    COMPUTING,
    MEETING,
    PUSHING
  }

  /** The weight blocks that the task needs. */
  final List<BlockName> blocks;

  /** The current lease. It is replaced if the controller leases the task to this worker again. */
  Lease lease;

  Stage stage = Stage.WAITING;

  /**
   * The oldest store version that the task accepts. The version is the number of applied pushes.
   */
  long minStoreVersion;

  /** The result of training, once the engine has finished. */
  Optional<Engine.Training> training = Optional.empty();

  /** Whether the engine has begun the last part of the work. */
  boolean isNearlyDone;

  /** The latest intermediate result sent to the controller. */
  Optional<Report> atRung = Optional.empty();

  /** Whether the controller has stopped the program. */
  boolean isStopped;

  /** Whether the controller has revoked the lease. */
  boolean isRevoked;

  /**
   * Whether the controller wants the training to end early. A team has yet to agree on the step.
   */
  volatile boolean isAskedToEnd;

  /** Whether the engine should end the training now. The engine's thread reads it. */
  volatile boolean endsEarly;

  /** Sends the request that waits for the other workers of the lease. */
  Runnable meet = () -> {};

  LeasedTask(Lease lease, List<BlockName> blocks) {
    this.lease = lease;
    this.blocks = blocks;
  }

  /** The newest lease of the task. */
  public Lease lease() {
    return lease;
  }

  /**
   * Whether the next task may pull its blocks now. After a training task, the pull must wait until
   * the store has merged the changed blocks.
   */
  boolean letsNextPull() {
    return stage == Stage.COMPUTING && !(lease.work() instanceof Work.TrainShared);
  }

  /** Whether several workers do the work of a lease together. */
  static boolean isJoint(Lease lease) {
    return lease.work() instanceof Work.TrainModel work && work.team().isPresent();
  }

  /** The id of the task's cursor; empty unless the task trains shared weights. */
  OptionalInt cursor() {
    return lease.work() instanceof Work.TrainShared train
        ? OptionalInt.of(train.cursor().id())
        : OptionalInt.empty();
  }

  /** Whether the engine's failure only means that the controller has stopped the trial early. */
  public boolean wasStoppedBy(Throwable failure) {
    return isStopped && WorkerCore.root(failure) instanceof CancellationException;
  }
}
