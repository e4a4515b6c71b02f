package org.actornas.controller.lease;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.actornas.controller.task.Task;
import org.actornas.controller.team.Assistants;
import org.actornas.controller.team.ModelLease;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.Claim;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.WorkerDescription;
import org.slf4j.Logger;

/**
 * Leases tasks to workers. The desk tracks the workers, answers their requests, revokes expired
 * leases, and ends a search that makes no progress. Times are nanoseconds from a monotonic clock.
 *
 * @param <W> the type of a worker's address, for example {@code ActorRef}. Two workers with the
 *     same name have different addresses
 */
public final class LeaseDesk<W> {

  /**
   * The settings for leasing tasks to workers.
   *
   * @param corpusHash the hash of the corpus that every worker must have read
   * @param leaseTimeout how long a lease lasts without being renewed
   * @param parallelism how many workers train at once
   * @param maxAttempts the attempt limit. The search fails once a single task has failed this many
   *     times
   * @param stallTimeouts how long the search may go without progress before it fails, as a multiple
   *     of {@code leaseTimeout}
   */
  public record Rules(
      String corpusHash,
      Duration leaseTimeout,
      Parallelism parallelism,
      int maxAttempts,
      int stallTimeouts) {}

  /**
   * The search that the tasks belong to.
   *
   * @param <W> the type of a worker's address, for example {@code ActorRef}
   */
  public interface Search<W> {

    /**
     * The oldest version of the shared weights that a new lease may use. It equals the number of
     * finished training tasks.
     */
    long weightsVersion();

    /** Sends a message to a worker. */
    void tell(W worker, WorkerProtocol message);

    /** Ends the search, because its tasks cannot be done. */
    void giveUp(String reason);

    /** Handles a task that has failed too often. */
    void exhausted(Leases.Lost lost, String reason);
  }

  private final Rules rules;
  private final Search<W> search;
  private final Placement placement;
  private final Supplier<Logger> log;
  private final Leases leases;
  private final Workers<W> workers = new Workers<>();
  private final FaultyWorkerDetector faults;
  private final Assistants assistants;

  private final Grants<W> grants;

  /** The time of the latest {@link #grant}. */
  private long granting;

  private boolean closed;
  private boolean paused;
  private long lastProgress;
  private String lastFailure = "";
  private long lastFailureAt;

  /**
   * @param term the leadership term, which is part of every lease. Results from earlier terms are
   *     rejected
   */
  public LeaseDesk(
      Rules rules,
      long term,
      Search<W> search,
      Placement placement,
      Supplier<Logger> log,
      long now) {
    this.rules = rules;
    this.placement = placement;
    this.search = search;
    this.log = log;
    this.faults = new FaultyWorkerDetector(workers::ids, log);
    this.grants = new Grants<>(rules, term, search, placement, workers, faults, log);
    this.leases = grants.leases;
    this.assistants = grants.assistants;
    this.lastProgress = now;
  }

  /** Adds a task. The next {@link #grant} leases it. */
  public void add(Task task) {
    leases.add(task);
  }

  /** Keeps open tasks for some workers, for a limited time. */
  public void reserve(List<Claim> claims, long now) {
    grants.claims.reserve(
        claims.stream().filter(claim -> leases.isOpen(claim.task())).toList(), now);
  }

  /** Records that the search has made progress. */
  public void moved(long now) {
    lastProgress = now;
  }

  /**
   * Handles a request for work. A worker whose corpus differs from the search's is rejected.
   *
   * @param currentLease the lease that the worker is about to finish; empty if the worker is idle
   * @return whether the worker is new and must be watched for termination
   */
  public boolean request(
      WorkerDescription worker, Optional<LeaseId> currentLease, W ref, long now) {
    String id = worker.id();
    if (!worker.corpusHash().equals(rules.corpusHash())) {
      String reason =
          "its corpus has hash %s, the search's has %s"
              .formatted(worker.corpusHash(), rules.corpusHash());
      failed("worker %s was rejected: %s".formatted(id, reason), now);
      LogEvent.WORKER_REFUSED.log(log.get(), id, reason);
      search.tell(ref, new WorkerProtocol.WorkerRejected(reason));
      return false;
    }
    // Dismiss any older worker with this name. Its termination has not been reported yet.
    workers.find(id).filter(known -> !known.ref.equals(ref)).ifPresent(old -> dismiss(id, now));
    if (closed) {
      search.tell(ref, new WorkerProtocol.SearchEnded());
      return false;
    }
    boolean isNew = workers.find(id).isEmpty();
    if (isNew) {
      workers.join(new Workers.Entry<>(worker, ref));
      LogEvent.WORKER_JOINED.log(log.get(), id, worker.device());
      faults.joined(id, now);
    }
    // Revoke the worker's other leases, because it never received them or has abandoned them.
    lost(leases.workerLost(id, currentLease), "its worker asked for work again", now);
    assistants
        .of(id)
        .filter(seat -> !currentLease.equals(Optional.of(seat.lease())))
        .ifPresent(seat -> breakUp(seat, true, "its worker asked for work again", now));
    if (currentLease.isEmpty()) {
      grants.rests(id);
    }
    workers.waits(id);
    grant(now);
    return isNew;
  }

  /**
   * Handles a worker that withdraws its request. A lease that is already on its way stays valid.
   *
   * @param currentLease the lease that the worker still has; empty if it has none
   */
  public void withdraw(String workerId, Optional<LeaseId> currentLease, W ref) {
    if (!workers.isThere(workerId, ref)) {
      search.tell(ref, new WorkerProtocol.Dismissed());
    } else if (!leases.holdsOther(workerId, currentLease)
        && (currentLease.isPresent() || assistants.of(workerId).isEmpty())) {
      workers.waitsNoMore(workerId);
      search.tell(ref, new WorkerProtocol.Dismissed());
    }
  }

  /** Extends a lease at the worker's request. */
  public void renew(LeaseId lease, String workerId, W ref, long now) {
    if (assistants.renew(lease, workerId, now) || grants.tolerates(lease, workerId)) {
      return;
    }
    if (!leases.renew(lease, workerId, now)) {
      search.tell(ref, new WorkerProtocol.LeaseRevoked(lease));
    } else if (leases.isUnderWay(lease)) {
      moved(now);
    }
  }

  /** Whether a worker has this lease. After the end of the search there are no leases. */
  public boolean isHeld(LeaseId lease, String workerId) {
    return !closed && leases.isHeld(lease, workerId);
  }

  /** Returns a lease of the final stage, if a worker has it or a part in it. */
  public Optional<ModelLease> modelLease(LeaseId lease, String workerId) {
    return isHeld(lease, workerId) || (!closed && assistants.of(workerId, lease).isPresent())
        ? grants.modelLease(lease)
        : Optional.empty();
  }

  /** Handles the names of the nodes that work on the search, or prepare for it. */
  public void expect(List<String> nodes) {
    faults.expect(nodes);
  }

  /**
   * Handles a failed trial. Returns whether it is repeated, so that this failure does not count.
   */
  public boolean repeats(LeaseId lease, String workerId, String failure, long now) {
    if (!isHeld(lease, workerId)) {
      return true; // the task is done, or is leased again anyway
    }
    if (!faults.excuses(lease.taskId(), workerId, failure, now)) {
      return false;
    }
    leases
        .giveBack(lease, workerId)
        .ifPresent(lost -> lost(lost, "another node tries it. " + failure, now));
    moved(now);
    return true;
  }

  /** Handles the end of a task. */
  public void ended(Task task, String workerId, boolean hasSucceeded, long now) {
    moved(now);
    if (hasSucceeded) {
      faults.succeeded(task.id(), workerId, now);
    } else {
      faults.settled(task.id());
    }
  }

  /** Handles a result. Returns the task if the result is accepted. */
  public Optional<Task> complete(LeaseId lease, String workerId, Outcome outcome, long now) {
    if (closed) {
      return Optional.empty();
    }
    if (outcome instanceof Outcome.Evaluated result && result.size() == 0) { // an assistant's
      assistants.of(workerId, lease).ifPresent(seat -> assistants.finished(workerId));
      workers.taskDone(workerId);
      return Optional.empty();
    }
    Leases.Completion completion = leases.complete(lease, outcome);
    if (completion instanceof Leases.Completion.Rejected rejected) {
      LogEvent.RESULT_REFUSED.log(
          log.get(), lease.taskId(), lease.attempt(), workerId, rejected.reason());
      return Optional.empty();
    }
    workers.taskDone(workerId);
    Task task = ((Leases.Completion.Accepted) completion).task();
    var _ = assistants.release(task);
    grants.keepers.completed(task, now);
    return Optional.of(task);
  }

  /**
   * Handles a lease that a worker gives back.
   *
   * @param isLost whether the failure is unrelated to the task, for example because the store does
   *     not answer. Such a failure does not count towards the attempt limit
   */
  public void fail(LeaseId lease, String workerId, String reason, boolean isLost, long now) {
    if (!closed) {
      modelLease(lease, workerId)
          .filter(held -> !isLost && held.workers().size() > 1)
          .ifPresent(any -> faults.spoiledTeam(workerId));
      assistants
          .of(workerId, lease)
          .ifPresent(
              seat -> {
                workers.waitsNoMore(workerId);
                breakUp(
                    seat,
                    isLost || faults.excuses(lease.taskId(), workerId, reason, now),
                    reason,
                    now);
              });
      boolean isExcused =
          isLost
              || (isHeld(lease, workerId) && faults.excuses(lease.taskId(), workerId, reason, now));
      Optional<Leases.Lost> taken =
          isExcused ? leases.giveBack(lease, workerId) : leases.fail(lease, workerId);
      if (taken.isPresent()) {
        workers.waitsNoMore(workerId); // dequeue the worker until it requests work again
        lost(taken.get(), reason, now);
      }
      grant(now);
    }
  }

  /** Handles a worker's termination. A newer worker with the same name is not affected. */
  public void leave(String workerId, W ref, long now) {
    if (workers.isThere(workerId, ref)) {
      dismiss(workerId, now);
      grant(now);
    }
  }

  private void dismiss(String workerId, long now) {
    workers.leave(workerId);
    placement.left(workerId);
    grants.rests(workerId);
    assistants
        .of(workerId)
        .filter(any -> !closed)
        .ifPresent(seat -> breakUp(seat, true, "the worker is gone", now));
    List<Leases.Lost> lost = closed ? List.of() : leases.workerLost(workerId, Optional.empty());
    LogEvent.WORKER_LEFT.log(log.get(), workerId, lost.size());
    lost(lost, "the worker is gone", now);
  }

  /** Revokes expired leases, and ends the search if it has made no progress for too long. */
  public void checkDeadlines(long now) {
    if (closed) {
      return;
    }
    if (paused) {
      grants.claims.postpone(now);
    }
    String expiry =
        "not renewed within nas.workers.lease-timeout = %s s"
            .formatted(seconds(rules.leaseTimeout()));
    lost(leases.expire(now), expiry, now);
    assistants.expired(now).forEach(seat -> breakUp(seat, true, expiry, now));
    grant(now);
    // A search without workers does not time out, because workers may still join.
    if (leases.openCount() == 0
        || paused
        || workerCount() == 0
        || (busyCount() == 0 && (faults.isPending() || grants.claims.isPending(now)))) {
      moved(now);
    } else if (now - lastProgress > stallTimeout().toNanos()) {
      search.giveUp(
          "no worker made progress for %s s, which is nas.workers.lease-timeout = %s s times nas.workers.stall-timeouts = %d. %d tasks are open; workers: %s. If a minibatch takes longer than the lease timeout, raise it%s"
              .formatted(
                  seconds(stallTimeout()),
                  seconds(rules.leaseTimeout()),
                  rules.stallTimeouts(),
                  leases.openCount(),
                  statuses().stream().map(WorkerStatus::id).collect(Collectors.joining(", ")),
                  sinceLastFailure(now).compareTo(stallTimeout()) < 0 && !lastFailure.isEmpty()
                      ? ". The last failure: " + lastFailure
                      : ""));
    }
  }

  private static String seconds(Duration time) {
    return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString();
  }

  private Duration stallTimeout() {
    return rules.leaseTimeout().multipliedBy(rules.stallTimeouts());
  }

  /** Ends a shared lease, because one of its assistants is lost. */
  private void breakUp(Assistants.Seat seat, boolean isExcused, String reason, long now) {
    Optional<Leases.Lost> taken =
        isExcused
            ? leases.giveBack(seat.lease(), seat.holder())
            : leases.fail(seat.lease(), seat.holder());
    if (taken.isPresent()) {
      revoke(seat.holder(), seat.lease());
      Leases.Lost lost = taken.get();
      lost(new Leases.Lost(lost.id(), seat.worker(), lost.task(), lost.exhausted()), reason, now);
    }
  }

  private void revoke(String worker, LeaseId lease) {
    workers
        .find(worker)
        .ifPresent(known -> search.tell(known.ref, new WorkerProtocol.LeaseRevoked(lease)));
  }

  private void lost(List<Leases.Lost> lost, String reason, long now) {
    lost.forEach(lease -> lost(lease, reason, now));
  }

  private void lost(Leases.Lost lost, String reason, long now) {
    LogEvent.LEASE_LOST.log(
        log.get(), lost.id().taskId(), lost.id().attempt(), lost.worker(), reason);
    workers.taskLost(lost.worker(), lost.id().taskId());
    placement.lost(lost.task());
    assistants.release(lost.task()).forEach(seat -> revoke(seat.worker(), seat.lease()));
    failed(
        "worker %s lost task %d (%s): %s"
            .formatted(lost.worker(), lost.id().taskId(), lost.task().kind(), reason),
        now);
    if (lost.exhausted() && !closed) {
      search.exhausted(
          lost,
          "workers failed %d times (nas.workers.max-attempts) at task %d (%s); the last time: %s"
              .formatted(rules.maxAttempts(), lost.id().taskId(), lost.task().kind(), reason));
    }
  }

  private void failed(String failure, long now) {
    lastFailure = failure;
    lastFailureAt = now;
  }

  /** Stops leasing. Existing leases stay valid. */
  public void pause() {
    paused = true;
  }

  /** Resumes leasing. */
  public void goOn(long now) {
    paused = false;
    moved(now);
    grant(now);
  }

  /** Whether a worker is waiting and the queue has no task for it. */
  public boolean lacksTasks() {
    return !closed
        && !paused
        && !grants.claims.holdsNewTrials(granting)
        && workers.isAnyWaiting(id -> faults.allowsNewTask(id, granting) && !leases.hasTaskFor(id));
  }

  /** Leases waiting tasks to waiting workers, and then overdue ones. */
  public void grant(long now) {
    granting = now;
    if (!closed && !paused) {
      grants.make(now);
    } else if (!closed) {
      grants.makeClaimed(now);
    }
  }

  /** The next time at which {@link #grant} may lease a task although nothing has happened. */
  public OptionalLong nextChance(long now) {
    return grants.nextChance(now);
  }

  /** Ends all leases and tells all workers that the search has ended. */
  public void close() {
    closed = true;
    workers.all().forEach(worker -> search.tell(worker.ref, new WorkerProtocol.SearchEnded()));
  }

  /** The number of workers, without those that are set aside. */
  public int workerCount() {
    return faults.trusted();
  }

  /** The number of workers that have a lease. */
  public int busyCount() {
    return grants.busy().size();
  }

  /** The workers, without those that are set aside. */
  public List<String> present() {
    return faults.trustedWorkers();
  }

  /** The devices of all workers. */
  public List<String> devices() {
    return workers.all().stream().map(worker -> worker.description.device()).toList();
  }

  public boolean isPaused() {
    return paused;
  }

  /** The status of each worker. */
  public List<WorkerStatus> statuses() {
    Map<String, WorkerStatus.HeldLease> held = assistants.held();
    held.putAll(leases.held());
    return workers.statuses(held, id -> faults.hindrance(id).orElseGet(() -> idleReason(id)));
  }

  /** A user-facing explanation of why a worker has no lease. */
  private String idleReason(String worker) {
    if (paused) {
      return "paused";
    }
    if (!workers.isWaiting(worker)) {
      return "it has not asked for work";
    }
    if (grants.claims.holdsNewTrials(granting)) {
      return "the search waits for the workers that kept their trials running";
    }
    if (placement.holdsBack(worker, Math.max(1, leases.waitingCount()))) {
      return "the other workers finish sooner without it";
    }
    if (!leases.hasWaitingTraining()) {
      return "no task is due";
    }
    return rules.parallelism().isFullWith(workerCount() - 1)
        ? "workers.train-at-once is " + rules.parallelism().limit()
        : "it waits for the next round";
  }

  /**
   * The reason for the most recent lost lease or rejected worker; empty if there has been neither.
   */
  public String lastFailure() {
    return lastFailure;
  }

  /** The time since the {@linkplain #lastFailure last failure}; 0 if there was none. */
  public Duration sinceLastFailure(long now) {
    return Duration.ofNanos(lastFailure.isEmpty() ? 0 : now - lastFailureAt);
  }
}
