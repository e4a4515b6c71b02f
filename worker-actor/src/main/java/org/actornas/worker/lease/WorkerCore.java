package org.actornas.worker.lease;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Averaged;
import org.actornas.protocol.WeightsProtocol.Meeting;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WeightsProtocol.Seeded;
import org.actornas.protocol.WeightsProtocol.Source;
import org.actornas.protocol.WeightsProtocol.Unseeded;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.WorkerProtocol.Dismissed;
import org.actornas.protocol.WorkerProtocol.LeaseGranted;
import org.actornas.protocol.WorkerProtocol.LeaseRevoked;
import org.actornas.protocol.WorkerProtocol.StopEvaluation;
import org.actornas.protocol.WorkerProtocol.WorkerRejected;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StepTally;
import org.actornas.protocol.work.Work;
import org.actornas.tensorflow.DeviceMemoryException;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.Replica;
import org.actornas.worker.engine.StorageException;
import org.actornas.worker.engine.UnfitEngineException;
import org.actornas.worker.lease.LeasedTask.Stage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The worker's state machine. For each task, the worker pulls the weights, runs the engine, pushes
 * any updates and reports the result.
 *
 * <p>The worker requests its next lease shortly before the engine is done, so that the device does
 * not wait. A worker holds at most two leases.
 *
 * <p>Any message may be lost. The worker repeats unanswered work requests. The worker gives a task
 * back if the store rejects a request or does not answer in time. If the worker does not renew a
 * lease, the controller revokes it.
 *
 * <p>Methods only queue actions. After each call, fetch them with {@link #actions} and execute
 * them.
 */
public final class WorkerCore {
  private static final int MAX_TASKS = 2;
  private static final int MAX_WITHDRAWALS = 3;

  /**
   * The delay before the worker reports an intermediate result. If that result was the program's
   * last output, the program usually exits within this time.
   */
  private static final Duration LAST_WORDS = Duration.ofMillis(100);

  /** Tells a team that this meeting is the last of its lease. */
  private static final BlockDelta LAST_MEETING = BlockDelta.note("last", 1);

  private final String workerId;
  private final WorkerSettings settings;
  private final Function<Work, List<BlockName>> blocksOf;
  private final LongSupplier progress;
  private final Supplier<Logger> log;
  private final Replica replica = new Replica();
  private final List<WorkerAction> actions = new ArrayList<>();

  /** The leased tasks, the oldest first. The engine works on the first one. */
  private final List<LeasedTask> tasks = new ArrayList<>();

  private final StoreRequests store;

  /** Whether the worker has requested work, so that a lease may be on its way. */
  private boolean isRequestOpen;

  private int withdrawals;
  private int failuresInARow;

  /**
   * Whether the worker is backing off after a failure. The pause lets a healthy worker take over
   * the failed task.
   */
  private boolean isResting;

  private boolean isDraining;
  private boolean isCompiling;
  private @Nullable LeasedTask renewedFor;
  private long progressAtRenewal;

  /**
   * Creates the core and queues its first action.
   *
   * @param blocksOf returns the shared weight blocks that a lease needs
   * @param progress a number that grows while the engine computes
   */
  public WorkerCore(
      String workerId,
      WorkerSettings settings,
      Function<Work, List<BlockName>> blocksOf,
      LongSupplier progress,
      Supplier<Logger> log) {
    this.workerId = workerId;
    this.settings = settings;
    this.blocksOf = blocksOf;
    this.progress = progress;
    this.log = log;
    this.store = new StoreRequests(settings.answerTimeout(), actions::add, this::onNoAnswer);
    if (settings.warmsUp()) {
      actions.add(new WorkerAction.WarmUp());
    } else {
      request();
    }
  }

  /** Requests the first lease. If the engine has failed, that lease will report it. */
  public void onWarmedUp() {
    if (!isDraining) {
      request();
    }
  }

  /** Returns and clears the pending actions. */
  public List<WorkerAction> actions() {
    List<WorkerAction> decided = List.copyOf(actions);
    actions.clear();
    return decided;
  }

  /** The task that the worker is busy with. */
  public Optional<Long> currentTask() {
    return tasks.stream().findFirst().map(task -> task.lease.taskId());
  }

  public Optional<Work> currentWork() {
    return tasks.stream().findFirst().map(task -> task.lease.work());
  }

  // ---- the controller

  /** Handles a message from the controller. */
  public void onMessage(WorkerProtocol message) {
    switch (message) {
      case LeaseGranted granted -> onGranted(granted.lease());
      case LeaseRevoked revoked -> {
        tasks.removeIf(
            task -> task.stage == Stage.WAITING && task.lease.id().equals(revoked.lease()));
        if (currentLease().equals(Optional.of(revoked.lease()))) {
          // If the engine finishes the task anyway, the worker reports the result. The controller
          // accepts only the first result of each task.
          tasks.get(0).isRevoked = true;
          actions.add(new WorkerAction.Interrupt());
        }
      }
      case StopEvaluation stop -> {
        if (currentLease().equals(Optional.of(stop.lease()))) {
          tasks.get(0).isStopped = true;
          actions.add(new WorkerAction.Interrupt());
        }
      }
      case WorkerProtocol.EndLease end -> {
        if (currentLease().equals(Optional.of(end.lease()))) {
          endEarly(tasks.get(0));
        }
      }
      case Dismissed _ -> {
        isRequestOpen = false;
        endIfIdle();
      }
      case WorkerRejected rejected ->
          actions.add(new WorkerAction.End(Optional.of(rejected.reason())));
      case WorkerProtocol.SearchEnded _ -> end();
    }
  }

  private static void endEarly(LeasedTask task) {
    task.isAskedToEnd = true;
    if (!LeasedTask.isJoint(task.lease)) {
      task.endsEarly = true;
    }
  }

  private void onGranted(Lease lease) {
    Optional<LeasedTask> same =
        tasks.stream().filter(task -> task.lease.taskId() == lease.taskId()).findFirst();
    if (same.isPresent()
        && !same.get().lease.equals(lease)
        && (LeasedTask.isJoint(lease) || LeasedTask.isJoint(same.get().lease))) {
      giveBack(lease, "its worker still has another part in an earlier attempt", true);
    } else if (same.isPresent()) {
      same.get().lease = lease;
    } else if (isResting) {
      giveBack(lease, "its worker has failed and waits", true);
      return;
    } else if (tasks.size() < MAX_TASKS) {
      tasks.add(new LeasedTask(lease, blocksOf.apply(lease.work())));
    } else {
      return; // the controller learns from the next request that the worker ignored this lease
    }
    isRequestOpen = false;
    goOn();
  }

  /**
   * Stops the worker after it finishes its leased tasks. These include any task that the controller
   * has sent but the worker has not received yet.
   */
  public void drain() {
    if (!isDraining) {
      isDraining = true;
      if (isRequestOpen || tasks.isEmpty()) {
        withdraw();
      }
    }
  }

  private void request() {
    isRequestOpen = true;
    actions.add(new WorkerAction.Request(currentLease()));
    remind("request", settings.answerTimeout(), this::onRequestDue);
  }

  private void onRequestDue() {
    if (!isRequestOpen && !isResting) {
      return;
    }
    isResting = false;
    if (isDraining) {
      withdraw();
    } else {
      request();
    }
  }

  /**
   * Withdraws the request for work. The worker gives up after several unanswered attempts. If the
   * controller has granted a lease in the meantime, that lease expires.
   */
  private void withdraw() {
    if (withdrawals == MAX_WITHDRAWALS) {
      isRequestOpen = false;
      endIfIdle();
      return;
    }
    withdrawals++;
    isRequestOpen = true;
    actions.add(new WorkerAction.Withdraw(currentLease()));
    remind("request", settings.answerTimeout().dividedBy(4L * MAX_WITHDRAWALS), this::onRequestDue);
  }

  private Optional<LeaseId> currentLease() {
    return tasks.stream().findFirst().map(task -> task.lease.id());
  }

  private void giveBack(Lease lease, String reason, boolean lost) {
    actions.add(new WorkerAction.GiveBack(lease.id(), reason, lost));
  }

  private void endIfIdle() {
    if (tasks.isEmpty()) {
      end();
    }
  }

  private void end() {
    actions.add(new WorkerAction.End(Optional.empty()));
  }

  private void remind(String name, Duration delay, Runnable action) {
    actions.add(new WorkerAction.Remind(name, delay, action));
  }

  // ---- tasks

  /** Starts all ready tasks. Requests another lease when the last remaining task is nearly done. */
  private void goOn() {
    LeasedTask before = null;
    for (LeasedTask task : tasks) {
      if (task.stage == Stage.WAITING && (before == null || before.letsNextPull())) {
        pull(task);
      }
      before = task;
    }
    if (!tasks.isEmpty() && tasks.get(0) != renewedFor) {
      renewedFor = tasks.get(0);
      progressAtRenewal = -1;
      remindOfRenewal();
    }
    if (tasks.size() == 1 && tasks.get(0).isNearlyDone && !isRequestOpen && !isDraining) {
      request();
    }
  }

  private void remindOfRenewal() {
    remind("renewal", tasks.get(0).lease.timeout().dividedBy(3), this::renew);
  }

  /** Renews all leases, unless the engine has made no progress since the last renewal. */
  private void renew() {
    if (tasks.isEmpty()) {
      return;
    }
    long now = progress.getAsLong();
    Stage stage = tasks.get(0).stage;
    if (now != progressAtRenewal
        || isCompiling
        || stage == Stage.SEEDING
        || stage == Stage.MEETING) {
      progressAtRenewal = now;
      tasks.forEach(task -> actions.add(new WorkerAction.Renew(task.lease.id())));
    }
    remindOfRenewal();
  }

  private void done(LeasedTask task, Outcome outcome) {
    failuresInARow = 0;
    actions.add(new WorkerAction.Report(task.lease.id(), outcome));
    end(task);
  }

  private void end(LeasedTask task) {
    tasks.remove(task);
    if (tasks.isEmpty() && !isRequestOpen) {
      if (isDraining) {
        end();
        return;
      }
      request();
    }
    goOn();
  }

  /** Gives back the failed task and any other leased task. */
  private void fail(LeasedTask task, String reason, @Nullable Throwable cause, boolean lost) {
    LogEvent.WORKER_FAILED.log(log.get(), cause, workerId, task.lease.taskId(), reason);
    // Discard the replica, because a failure may leave the weights out of sync with the store.
    replica.forget();
    store.closeAll();
    if (task.stage == Stage.MEETING) {
      actions.add(new WorkerAction.Interrupt());
    }
    giveBack(task.lease, reason, lost);
    tasks.remove(task);
    tasks.forEach(other -> giveBack(other.lease, "its worker has failed at another task", true));
    tasks.clear();
    if (isDraining) {
      end();
      return;
    }
    failuresInARow++;
    isResting = true;
    isRequestOpen = false;
    remind("request", settings.delayAfter(failuresInARow), this::onRequestDue);
  }

  // ---- the store of the shared weights

  private void pull(LeasedTask task) {
    task.stage = Stage.PULLING;
    task.minStoreVersion = task.lease.weightsVersion();
    if (task.lease.work() instanceof Work.Evaluate
        && replica.isCurrent(task.blocks, task.minStoreVersion)) {
      compute(task, new Pulled(0, List.of(), task.minStoreVersion, Optional.empty(), List.of()));
      return;
    }
    actions.add(new WorkerAction.Pull(store.open(task), replica.known(task.blocks), task.cursor()));
  }

  private void onNoAnswer(LeasedTask task) {
    if (task.stage == Stage.MEETING) { // if a teammate is gone, the controller revokes the lease
      task.meet.run();
      return;
    }
    String reason = "the store of weights does not answer within " + settings.answerTimeout();
    fail(task, reason, null, true);
  }

  /** Handles an answer from the store. Ignores late answers. */
  public void onAnswer(Answer answer) {
    store.close(answer.request()).ifPresent(task -> onAnswer(task, answer));
  }

  private void onAnswer(LeasedTask task, Answer answer) {
    switch (answer) {
      case Pulled pulled -> compute(task, pulled);
      case Pushed pushed -> {
        replica.advance(task.training.orElseThrow(), pushed.versions());
        task.training = Optional.empty(); // frees the deltas while the worker waits for a lease
        done(task, pushed.outcome().withoutCarry());
      }
      case Averaged averaged -> {
        task.stage = Stage.COMPUTING;
        task.meet = () -> {};
        List<BlockDelta> mean = new ArrayList<>(averaged.mean());
        if (mean.remove(LAST_MEETING)) {
          task.endsEarly = true;
        }
        actions.add(new WorkerAction.Resume(mean));
      }
      case Unseeded _ -> {
        task.stage = Stage.SEEDING;
        actions.add(new WorkerAction.Initialize(task));
      }
      case Seeded _ -> pull(task);
      case Rejected rejected -> {
        boolean isLost = task.stage == Stage.MEETING;
        fail(task, "the store of weights rejects the request: " + rejected.reason(), null, isLost);
      }
    }
  }

  private void compute(LeasedTask task, Pulled pulled) {
    if (pulled.storeVersion() < task.minStoreVersion) {
      fail(
          task,
          "the store of weights has taken %d pushes, but the search has seen %d"
              .formatted(pulled.storeVersion(), task.minStoreVersion),
          null,
          true);
      return;
    }
    task.stage = Stage.COMPUTING;
    replica.install(pulled.changed());
    if (pulled.storeVersion() == task.minStoreVersion) {
      replica.confirm(task.blocks, task.minStoreVersion);
    }
    actions.add(new WorkerAction.Compute(task, pulled, replica.values(task.blocks)));
    goOn();
  }

  // ---- the engine

  /** Notes whether the engine waits for the compiler, which shows no progress. */
  public void onCompiling(boolean waits) {
    isCompiling = waits;
    progressAtRenewal = -1;
  }

  public boolean isCompiling() {
    return isCompiling;
  }

  /** Called when the engine has begun the last part of a task. */
  public void onNearlyDone(LeasedTask task) {
    task.isNearlyDone = true;
    goOn();
  }

  /**
   * Handles an intermediate result: the user's program has reached a {@linkplain
   * org.actornas.protocol.work.Rungs rung}. The worker reports the result after a short delay, and
   * only if the program is still running. Some programs buffer their output and print all results
   * just before they exit. The delay ensures that only their final result counts.
   */
  public void onRung(LeasedTask task, int rung, Report report) {
    remind(
        "rung " + rung,
        LAST_WORDS,
        () -> {
          if (tasks.contains(task) && !task.isStopped) {
            task.atRung = Optional.of(report);
            actions.add(new WorkerAction.ReportRung(task.lease.id(), rung, report));
          }
        });
  }

  /** Reports the latest steps of a model's training. */
  public void onSteps(LeasedTask task, StepTally tally) {
    actions.add(new WorkerAction.ReportSteps(task.lease.id(), tally));
  }

  /** Sends the deltas of an engine that waits for the other workers of its lease. */
  public void onMeeting(LeasedTask task, long step, List<BlockDelta> deltas) {
    if (!tasks.contains(task) || task.isRevoked) {
      actions.add(new WorkerAction.Interrupt());
      return;
    }
    Work.TrainModel work = (Work.TrainModel) task.lease.work();
    DataParallel team = work.team().orElseThrow();
    Meeting meeting = new Meeting(work.name(), task.lease.id(), step, team.rank(), team.workers());
    task.stage = Stage.MEETING;
    List<BlockDelta> sent = new ArrayList<>(deltas);
    if (task.isAskedToEnd && !deltas.isEmpty()) { // an empty list reports a divergence
      sent.add(LAST_MEETING);
    }
    task.meet = () -> actions.add(new WorkerAction.Average(store.open(task), meeting, sent));
    task.meet.run();
  }

  /** Offers the engine's initial values to the store. */
  public void onInitialized(LeasedTask task, List<BlockValue> blocks) {
    if (tasks.contains(task)) {
      actions.add(new WorkerAction.Seed(store.open(task), blocks));
    }
  }

  public void onTrained(LeasedTask task, Engine.Training training) {
    if (!tasks.contains(task)) {
      return; // the worker has given the task back
    }
    Outcome.Trained outcome = training.outcome();
    if (outcome.dropped() > 0) {
      LogEvent.STEP_DROPPED.log(
          log.get(), workerId, task.lease.taskId(), outcome.dropped(), outcome.minibatches());
    }
    task.stage = Stage.PUSHING;
    task.training = Optional.of(training);
    boolean isCompressed =
        training.inRound()
            && task.lease.work() instanceof Work.TrainShared work
            && work.compressed();
    Source source = new Source(task.lease.taskId(), workerId, training.inRound(), isCompressed);
    actions.add(new WorkerAction.Push(store.open(task), source, training));
  }

  public void onEvaluated(LeasedTask task, Outcome.Evaluated outcome) {
    if (tasks.contains(task)) {
      done(task, outcome);
    }
  }

  /** Handles a failure or an interruption of the engine. */
  public void onEngineFailed(LeasedTask task, Throwable failure) {
    if (!tasks.contains(task)) {
      return;
    }
    Throwable root = root(failure);
    if (task.stage == Stage.MEETING) {
      task.stage = Stage.COMPUTING;
      store.closeAll();
    }
    if (task.wasStoppedBy(failure)) {
      done(task, Outcome.Evaluated.of(List.of(task.atRung.orElseThrow().asLast())));
    } else if (root instanceof CancellationException) {
      onInterrupted(task);
    } else if (root instanceof UnfitEngineException) {
      String reason = String.valueOf(root.getMessage());
      tasks.forEach(each -> giveBack(each.lease, reason, true));
      tasks.clear();
      actions.add(new WorkerAction.End(Optional.of(reason)));
    } else if (root instanceof StorageException) {
      fail(task, String.valueOf(root.getMessage()), null, true);
    } else if (root instanceof ExplainedFailureException) {
      fail(task, String.valueOf(root.getMessage()), null, false);
    } else {
      fail(task, root.toString(), failure, false);
    }
  }

  private void onInterrupted(LeasedTask task) {
    String reason = "the computation was interrupted";
    if (task.blocks.contains(OpenSupernet.EVERY_BLOCK)) {
      // The engine's weights are undefined now, and the next task must not overtake this one.
      fail(task, reason, null, true);
    } else {
      giveBack(task.lease, reason, true);
      end(task);
    }
  }

  /**
   * Returns the root cause of a failure. Device memory errors and I/O errors are not unwrapped,
   * because their messages name the device or the file.
   */
  static Throwable root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null
        && !(root instanceof DeviceMemoryException || root instanceof UncheckedIOException)) {
      root = root.getCause();
    }
    return root;
  }
}
