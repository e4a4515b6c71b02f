package org.actornas.worker.lease;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;

/**
 * A task that a worker has a lease for, with its progress.
 *
 * <pre>
 *   WAITING ---> PULLING ---> COMPUTING ---> (done)
 *                                 \---> PUSHING ---> (done), for shared training
 * </pre>
 */
public final class LeasedTask {

  /** The current stage of the task. */
  enum Stage {
    WAITING,
    PULLING,
    COMPUTING,
    PUSHING
  }

  /** The blocks of the weights that the work reads. */
  final List<BlockName> blocks;

  /** May be replaced by a newer lease of the same task. */
  Lease lease;

  Stage stage = Stage.WAITING;

  /** The minimum number of pushes that the store must have applied when it answers the pull. */
  long minStoreVersion;

  /** The engine's values of the blocks after training. */
  List<BlockValue> advanced = List.of();

  /** Whether the engine has begun the last part of the work. */
  boolean isNearlyDone;

  /** The program's last intermediate result that the worker has reported to the controller. */
  Optional<Report> atRung = Optional.empty();

  /** Whether the controller has stopped the program. */
  boolean isStopped;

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
}
