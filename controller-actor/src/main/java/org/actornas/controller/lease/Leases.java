package org.actornas.controller.lease;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.controller.task.Task;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;

/**
 * Tracks which worker has a lease for which task, and until when. Times are nanoseconds from a
 * monotonic clock.
 *
 * <pre>
 *             add       grant: attempt + 1        complete
 *   (unknown) ----> WAITING ---------> LEASED -------------> (done, forgotten)
 *                      ^   \             |                        ^
 *                      |    \------------|--- complete: late -----/
 *                      \-----------------/
 *                       expire, fail, worker lost: ahead of newer tasks of its kind
 * </pre>
 *
 * The first result of a task counts, even if it belongs to an earlier attempt. Duplicate results
 * and results from another leadership term are rejected. A task is exhausted when it has failed
 * {@code maxFailures} times. Lost workers do not count as failures.
 */
public final class Leases {
  private final long term;
  private final long timeoutNanos;
  private final int maxFailures;
  private final BiPredicate<String, Task> mayTake;
  private final Map<Long, Entry> open = new LinkedHashMap<>();

  /**
   * The queued tasks that evaluate the cells of controller steps. They are leased first, because
   * the policy waits for their rewards. Within each kind of task, the oldest one is leased first.
   */
  private final NavigableSet<Long> waitingSteps = new TreeSet<>();

  private final NavigableSet<Long> waitingTrainingTasks = new TreeSet<>();
  private final NavigableSet<Long> waitingOthers = new TreeSet<>();
  private long grants;

  private static final class Entry {
    final Task task;
    int attempt;
    int failures;
    int renewals;
    Optional<String> worker = Optional.empty();
    long grant;
    long deadline;

    Entry(Task task) {
      this.task = task;
    }
  }

  /** A lease that is ready to be sent to its worker. */
  public record NewLease(LeaseId id, Task task) {}

  /**
   * A revoked lease.
   *
   * @param exhausted whether the task has failed too often
   */
  public record Lost(LeaseId id, String worker, Task task, boolean exhausted) {}

  /** The decision to accept or reject a result. */
  public sealed interface Completion {
    /** The first result of the task. */
    record Accepted(Task task) implements Completion {}

    record Rejected(String reason) implements Completion {}
  }

  /**
   * @param term the leadership term, which is part of every lease
   * @param timeoutNanos how long a lease lasts without being renewed
   * @param maxFailures the number of failures after which a task is considered exhausted
   * @param mayTake whether a worker may begin a task now
   */
  public Leases(long term, long timeoutNanos, int maxFailures, BiPredicate<String, Task> mayTake) {
    this.term = term;
    this.timeoutNanos = timeoutNanos;
    this.maxFailures = maxFailures;
    this.mayTake = mayTake;
  }

  /** Appends a task to the queue for its kind. */
  public void add(Task task) {
    if (open.putIfAbsent(task.id(), new Entry(task)) != null) {
      throw new IllegalStateException("task " + task.id() + " is open already");
    }
    waiting(task).add(task.id());
  }

  private NavigableSet<Long> waiting(Task task) {
    if (task instanceof Task.Evaluation) {
      return waitingSteps;
    }
    return task instanceof Task.Training ? waitingTrainingTasks : waitingOthers;
  }

  /** Returns each worker's oldest lease, which is the one in progress. */
  public Map<String, WorkerStatus.HeldLease> held() {
    Map<String, WorkerStatus.HeldLease> held = new HashMap<>();
    open.values().stream()
        .filter(entry -> entry.worker.isPresent())
        .sorted(Comparator.comparingLong(entry -> entry.grant))
        .forEach(
            entry ->
                held.putIfAbsent(
                    entry.worker.orElseThrow(),
                    new WorkerStatus.HeldLease(id(entry), entry.task.kind())));
    return held;
  }

  /** The workers that have a lease. */
  Set<String> holders() {
    return open.values().stream()
        .flatMap(entry -> entry.worker.stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Whether a worker has a lease besides the given one. */
  boolean holdsOther(String worker, Optional<LeaseId> besides) {
    return heldBy(worker).anyMatch(entry -> !isOf(entry, besides));
  }

  /**
   * Whether the given lease is for this entry's task. The attempt number is ignored, because the
   * worker may not have received the latest lease yet.
   */
  private boolean isOf(Entry entry, Optional<LeaseId> lease) {
    return lease.filter(id -> id.taskId() == entry.task.id() && id.term() == term).isPresent();
  }

  private Stream<Entry> heldBy(String worker) {
    return open.values().stream().filter(entry -> entry.worker.equals(Optional.of(worker)));
  }

  /** The number of tasks without a lease. */
  public int waitingCount() {
    return waitingSteps.size() + waitingTrainingTasks.size() + waitingOthers.size();
  }

  boolean isOpen(long task) {
    return open.containsKey(task);
  }

  /** The number of tasks that are not done. */
  public int openCount() {
    return open.size();
  }

  /** Whether there is a waiting task that this worker may do. */
  public boolean hasTaskFor(String worker) {
    return nextFor(worker).isPresent();
  }

  /** How often an open task has been leased. */
  int attempts(Task task) {
    return entry(task.id()).attempt;
  }

  /** A lease that a worker has. */
  record Held(LeaseId id, String worker, Task task) {}

  List<Held> granted() {
    return open.values().stream()
        .filter(entry -> entry.worker.isPresent())
        .map(entry -> new Held(id(entry), entry.worker.orElseThrow(), entry.task))
        .toList();
  }

  /** Training tasks are leased in their order. */
  Optional<Long> nextFor(String worker) {
    return Stream.of(
            waitingSteps.stream(), waitingTrainingTasks.stream().limit(1), waitingOthers.stream())
        .flatMap(tasks -> tasks)
        .filter(task -> mayTake.test(worker, entry(task).task))
        .findFirst();
  }

  boolean hasWaitingTraining() {
    return !waitingTrainingTasks.isEmpty();
  }

  /** Leases the next waiting task that this worker may do. */
  public Optional<NewLease> grant(String worker, long now) {
    Optional<Long> taskId = nextFor(worker);
    if (taskId.isEmpty()) {
      return Optional.empty();
    }
    Entry entry = entry(taskId.get());
    waiting(entry.task).remove(taskId.get());
    entry.attempt++;
    entry.renewals = 0;
    entry.worker = Optional.of(worker);
    entry.grant = grants++;
    entry.deadline = now + timeoutNanos;
    return Optional.of(new NewLease(id(entry), entry.task));
  }

  /** Extends a lease. Returns false if the worker has lost it. */
  public boolean renew(LeaseId id, String worker, long now) {
    Optional<Entry> entry = current(id, worker);
    entry.ifPresent(
        held -> {
          held.deadline = now + timeoutNanos;
          held.renewals++;
        });
    return entry.isPresent();
  }

  /** Whether a worker has this lease. */
  boolean isHeld(LeaseId id, String worker) {
    return current(id, worker).isPresent();
  }

  /**
   * Whether a lease has been renewed at least twice, which indicates progress. The first renewal
   * only shows that the worker is alive.
   */
  public boolean isUnderWay(LeaseId id) {
    Entry entry = open.get(id.taskId());
    return entry != null && entry.attempt == id.attempt() && entry.renewals > 1;
  }

  /** Handles the result of a lease. */
  public Completion complete(LeaseId id, Outcome outcome) {
    if (id.term() != term) {
      return new Completion.Rejected(
          "the lease is from leadership term %d, but the term is now %d"
              .formatted(id.term(), term));
    }
    Entry entry = open.get(id.taskId());
    if (entry == null) {
      return new Completion.Rejected("the task was done before");
    }
    if (id.attempt() < 1 || id.attempt() > entry.attempt) {
      return new Completion.Rejected("attempt " + id.attempt() + " was never granted");
    }
    if (!fits(entry.task, outcome)) {
      return new Completion.Rejected("the result is not one of " + entry.task.kind());
    }
    open.remove(id.taskId());
    if (entry.worker.isEmpty()) {
      waiting(entry.task).remove(id.taskId());
    }
    return new Completion.Accepted(entry.task);
  }

  private static boolean fits(Task task, Outcome outcome) {
    if (outcome instanceof Outcome.Evaluated evaluated) {
      // An architecture that is stopped early has one report, even if the task asks for repeats.
      boolean wasStopped = evaluated.reports().size() == 1 && evaluated.reports().get(0).stopped();
      return !(task instanceof Task.Training)
          && (wasStopped || evaluated.size() == task.architectures().size());
    }
    return task instanceof Task.Training
        && ((Outcome.Trained) outcome).minibatches() == task.architectures().size();
  }

  /** Records a failed attempt and revokes the lease. */
  public Optional<Lost> fail(LeaseId id, String worker) {
    Optional<Entry> failed = current(id, worker);
    failed.ifPresent(entry -> entry.failures++);
    return failed.map(this::takeAway);
  }

  /** Ends a lease that a worker gives back. The task does not count as failed. */
  public Optional<Lost> giveBack(LeaseId id, String worker) {
    return current(id, worker).map(this::takeAway);
  }

  /** Revokes all leases whose deadline has passed. */
  public List<Lost> expire(long now) {
    return takeAwayAll(
        open.values().stream()
            .filter(entry -> entry.worker.isPresent() && now - entry.deadline > 0)
            .toList());
  }

  /**
   * Revokes a worker's leases, except {@code kept}.
   *
   * @param kept the lease that the worker still has; empty if none
   */
  public List<Lost> workerLost(String worker, Optional<LeaseId> kept) {
    return takeAwayAll(heldBy(worker).filter(entry -> !isOf(entry, kept)).toList());
  }

  private List<Lost> takeAwayAll(List<Entry> entries) {
    return entries.stream().map(this::takeAway).toList();
  }

  private Lost takeAway(Entry entry) {
    Lost lost =
        new Lost(id(entry), entry.worker.orElseThrow(), entry.task, entry.failures >= maxFailures);
    entry.worker = Optional.empty();
    waiting(entry.task).add(entry.task.id());
    return lost;
  }

  private Optional<Entry> current(LeaseId id, String worker) {
    return Optional.ofNullable(open.get(id.taskId()))
        .filter(
            entry ->
                id.term() == term
                    && id.attempt() == entry.attempt
                    && entry.worker.equals(Optional.of(worker)));
  }

  private LeaseId id(Entry entry) {
    return new LeaseId(entry.task.id(), entry.attempt, term);
  }

  private Entry entry(long taskId) {
    Entry entry = open.get(taskId);
    if (entry == null) {
      throw new IllegalStateException("task " + taskId + " waits but is not open");
    }
    return entry;
  }
}
