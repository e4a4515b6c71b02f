package org.actornas.worker.lease;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;

/** An instruction from {@link WorkerCore} to its actor. */
public sealed interface WorkerAction {

  /**
   * Ask the controller for work.
   *
   * @param currentLease the lease that the worker still has; empty if it has none
   */
  record Request(Optional<LeaseId> currentLease) implements WorkerAction {}

  /** Withdraw the request for work. */
  record Withdraw(Optional<LeaseId> currentLease) implements WorkerAction {}

  /** Tell the controller that the worker is making progress on a lease. */
  record Renew(LeaseId lease) implements WorkerAction {}

  /** Send the latest steps of a model's training to the controller. */
  record ReportSteps(LeaseId lease, StepTally tally) implements WorkerAction {}

  /** Send the result of a lease to the controller. */
  record Report(LeaseId lease, Outcome outcome) implements WorkerAction {}

  /**
   * Tell the controller that the user's program has reached a {@linkplain
   * org.actornas.protocol.work.Rungs rung}.
   */
  record ReportRung(LeaseId lease, int rung, org.actornas.protocol.work.Report report)
      implements WorkerAction {}

  /**
   * Give a lease back to the controller.
   *
   * @param lost whether the failure was unrelated to the task. Such a failure does not count
   *     towards the task's attempt limit
   */
  record GiveBack(LeaseId lease, String reason, boolean lost) implements WorkerAction {}

  /** Pull blocks from the store. {@link WorkerCore#onAnswer} receives the answer. */
  record Pull(long request, Map<BlockName, Long> known, OptionalInt cursor)
      implements WorkerAction {}

  /**
   * Ask the engine for its initial values. {@link WorkerCore#onInitialized} or {@link
   * WorkerCore#onEngineFailed} receives the result.
   */
  record Initialize(LeasedTask task) implements WorkerAction {}

  /** Offer initial values to the store. {@link WorkerCore#onAnswer} receives the answer. */
  record Seed(long request, List<BlockValue> blocks) implements WorkerAction {}

  /** Push the result of training to the store. {@link WorkerCore#onAnswer} receives the answer. */
  record Push(long request, WeightsProtocol.Source source, Engine.Training training)
      implements WorkerAction {
    public long taskId() {
      return source.taskId();
    }
  }

  /** Send deltas to a meeting in the store. {@link WorkerCore#onAnswer} receives the answer. */
  record Average(long request, WeightsProtocol.Meeting meeting, List<BlockDelta> deltas)
      implements WorkerAction {}

  /** Let the engine go on with the mean of a meeting. */
  record Resume(List<BlockDelta> mean) implements WorkerAction {}

  /**
   * Queue a task on the engine. {@link WorkerCore#onTrained}, {@link WorkerCore#onEvaluated} or
   * {@link WorkerCore#onEngineFailed} receives the result.
   *
   * @param pulled the blocks that the store has sent; the engine loads them before it starts the
   *     task
   * @param base all blocks that the task uses, including those in {@code pulled}
   */
  record Compute(LeasedTask task, Pulled pulled, List<BlockValue> base) implements WorkerAction {
    /** Returns the work of the lease, with the carry that the store has sent. */
    public Work work() {
      Work leased = task.lease().work();
      return leased instanceof Work.TrainShared train && pulled.cursor().isPresent()
          ? train.withCarry(pulled.cursor().get().carry())
          : leased;
    }
  }

  /**
   * Interrupt the engine, because its result is not needed any more. The engine can be interrupted
   * only while it runs a user's program or trains a model. All other work runs to completion.
   */
  record Interrupt() implements WorkerAction {}

  /** Run {@code action} after a delay. A later reminder with the same name replaces this one. */
  record Remind(String name, Duration delay, Runnable action) implements WorkerAction {}

  /**
   * End the worker.
   *
   * @param rejection why the worker does not fit the search, if that is the cause
   */
  record End(Optional<String> rejection) implements WorkerAction {}

  /** Lets the engine compile its steps. {@link WorkerCore#onWarmedUp} follows in any case. */
  record WarmUp() implements WorkerAction {}
}
