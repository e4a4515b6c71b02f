package org.actornas.controller.lease;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.actornas.controller.task.Task;
import org.actornas.controller.team.Assistants;
import org.actornas.controller.team.ModelKeepers;
import org.actornas.controller.team.ModelLease;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Lease;
import org.actornas.protocol.work.Work;
import org.slf4j.Logger;

/**
 * Decides for a {@link LeaseDesk} which workers get which task. Times are nanoseconds from a
 * monotonic clock.
 *
 * @param <W> the type of a worker's address
 */
final class Grants<W> {
  /** After this many attempts, one worker does a task, because a broken one spoils them all. */
  private static final int JOINT_ATTEMPTS = 2;

  /** How long an elastic team waits for enough idle workers to share a lease. */
  private static final Duration GATHERING = Duration.ofSeconds(2);

  final Leases leases;
  final Assistants assistants;
  final Claims claims = new Claims();
  final ModelKeepers keepers = new ModelKeepers();

  private final LeaseDesk.Rules rules;
  private final LeaseDesk.Search<W> search;
  private final Placement placement;
  private final Workers<W> workers;
  private final FaultyWorkerDetector faults;
  private final Supplier<Logger> log;

  private final Map<String, Set<Lease.LeaseId>> overtaken = new HashMap<>();

  /** The time of the latest {@link #make}. */
  private long granting;

  /** Since when a task has waited for enough idle workers. */
  private OptionalLong gatheringSince = OptionalLong.empty();

  Grants(
      LeaseDesk.Rules rules,
      long term,
      LeaseDesk.Search<W> search,
      Placement placement,
      Workers<W> workers,
      FaultyWorkerDetector faults,
      Supplier<Logger> log) {
    long timeout = rules.leaseTimeout().toNanos();
    this.leases = new Leases(term, timeout, rules.maxAttempts(), this::mayTake);
    this.assistants = new Assistants(timeout);
    this.rules = rules;
    this.search = search;
    this.placement = placement;
    this.workers = workers;
    this.faults = faults;
    this.log = log;
  }

  /** The workers that have a lease, or a part in one. */
  Set<String> busy() {
    Set<String> busy = new HashSet<>(leases.holders());
    busy.addAll(assistants.held().keySet());
    return busy;
  }

  /** Leases waiting tasks to waiting workers, idle workers first, and then overdue ones. */
  void make(long now) {
    granting = now;
    while (leases.waitingCount() > 0) {
      Set<String> busy = busy();
      Optional<Workers.Entry<W>> worker =
          workers.firstWaiting(
              busy,
              id -> busy.isEmpty() || !placement.holdsBack(id, leases.waitingCount()),
              leases::hasTaskFor,
              this::rank);
      if (worker.isEmpty()) {
        break;
      }
      give(worker.get());
    }
    leases.granted().stream()
        .filter(held -> due(held).anyMatch(due -> now - due >= 0))
        .forEach(this::overtake);
  }

  /**
   * Leases only the trials that run already, so that a paused search shows them and takes their
   * results.
   */
  void makeClaimed(long now) {
    if (claims.isPending(now)) {
      granting = now;
      idle()
          .filter(
              worker ->
                  leases
                      .nextFor(worker.description.id())
                      .filter(task -> claims.has(worker.description.id(), task))
                      .isPresent())
          .toList()
          .forEach(this::give);
    }
  }

  /** A task that is overdue twice is just long. */
  private LongStream due(Leases.Held held) {
    return held.id().attempt() == 1 ? placement.due(held.task()).stream() : LongStream.empty();
  }

  /**
   * Whether a worker may finish a lease that another one has taken over. An interruption would end
   * its program, which may be slow only because it is starting.
   */
  boolean tolerates(Lease.LeaseId lease, String worker) {
    return overtaken.getOrDefault(worker, Set.of()).contains(lease);
  }

  /** Forgets the overtaken leases of a worker that has no lease any more. */
  void rests(String worker) {
    overtaken.remove(worker);
  }

  /** Leases a task again if an idle worker can do it. The first result counts, as always. */
  private void overtake(Leases.Held held) {
    idle()
        .filter(worker -> !placement.holdsBack(worker.description.id(), 1))
        .filter(worker -> !leases.hasTaskFor(worker.description.id()))
        .filter(worker -> mayTake(worker.description.id(), held.task()))
        .findFirst()
        .ifPresent(
            worker -> {
              Lease.LeaseId lost = leases.giveBack(held.id(), held.worker()).orElseThrow().id();
              LogEvent.LEASE_OVERTAKEN.log(log.get(), lost.taskId(), lost.attempt(), held.worker());
              workers.taskLost(held.worker(), held.task().id());
              placement.overtaken(held.task(), granting);
              overtaken.computeIfAbsent(held.worker(), any -> new HashSet<>()).add(held.id());
              if (leases.hasTaskFor(worker.description.id())) {
                give(worker);
              }
            });
  }

  /** The next time at which {@link #make} may lease a task although nothing has happened. */
  OptionalLong nextChance(long now) {
    LongStream gathered =
        LongStream.concat(
            gatheringSince.stream().map(since -> since + gatheringNanos()), claims.deadline());
    LongStream returned = leases.waitingCount() > 0 ? keepers.deadlines() : LongStream.empty();
    return Stream.of(leases.granted().stream().flatMapToLong(this::due), gathered, returned)
        .flatMapToLong(times -> times)
        .filter(time -> time - now > 0)
        .min();
  }

  private Stream<Workers.Entry<W>> idle() {
    return workers.idle(busy(), this::rank).stream();
  }

  /** A worker that has lost a task may be broken or silent, however fast it was. */
  private double rank(String worker) {
    boolean forTraining = leases.hasWaitingTraining();
    return workers.lostTask(worker).isPresent()
        ? Double.POSITIVE_INFINITY
        : placement.rank(worker, forTraining);
  }

  private boolean mayTake(String worker, Task task) {
    return faults.allows(worker, task.id(), granting)
        && claims.allows(worker, task.id(), granting)
        && (!(task instanceof Task.Training) || mayTrain(worker, task))
        && !waitsForKeeper(task, worker)
        && (parts(task, leases.attempts(task) + 1) == 1 || hasGathered(worker, task));
  }

  /** Whether another worker has the model of a task, and can take the task now or in a moment. */
  private boolean waitsForKeeper(Task task, String worker) {
    return keepers.of(task).stream()
        .limit(1)
        .anyMatch(
            keeper ->
                !keeper.equals(worker)
                    && isFit(keeper, task)
                    && !busy().contains(keeper)
                    && (workers.isWaiting(keeper) || keepers.awaitsHolder(task, granting)));
  }

  /** Returns a running lease of the final stage. */
  Optional<ModelLease> modelLease(Lease.LeaseId lease) {
    return keepers
        .running(lease)
        .map(
            one ->
                new ModelLease(
                    one.task(),
                    one.workers(),
                    lease.attempt() > JOINT_ATTEMPTS
                        ? List.of()
                        : freeFor(one.task()).stream()
                            .map(worker -> worker.description.id())
                            .toList()));
  }

  private boolean isFit(String worker, Task task) {
    return !placement.isSlow(worker) && faults.allows(worker, task.id(), granting);
  }

  private int parts(Task task, int attempt) {
    return attempt > JOINT_ATTEMPTS ? 1 : placement.parts(task);
  }

  /** The workers that could share the lease of a task now, first those that have its model. */
  private List<Workers.Entry<W>> freeFor(Task task) {
    List<String> kept = keepers.of(task);
    return idle()
        .filter(worker -> isFit(worker.description.id(), task))
        .sorted(Comparator.comparing(worker -> !kept.contains(worker.description.id())))
        .toList();
  }

  /**
   * Whether a task need not wait for further workers. On one machine their number decides the
   * result, so the task waits for all that are not stuck.
   */
  private boolean hasGathered(String worker, Task task) {
    List<Workers.Entry<W>> free = freeFor(task);
    if (gatheringSince.isEmpty() || (!rules.parallelism().isElastic() && !busy().isEmpty())) {
      gatheringSince = OptionalLong.of(granting);
    }
    boolean isLate = granting - gatheringSince.getAsLong() >= gatheringNanos();
    return free.stream().anyMatch(one -> one.description.id().equals(worker))
        ? isLate || free.size() >= placement.parts(task)
        : isLate && busy().isEmpty();
  }

  private long gatheringNanos() {
    return (rules.parallelism().isElastic() ? GATHERING : rules.leaseTimeout()).toNanos();
  }

  /** A lost task waits for the busy workers, so that a broken one cannot use up its attempts. */
  private boolean mayTrain(String worker, Task task) {
    boolean hasLostIt = workers.lostTask(worker).equals(OptionalLong.of(task.id()));
    return !(hasLostIt && !busy().isEmpty()) && placement.mayTrain(worker, task, granting);
  }

  private void give(Workers.Entry<W> holder) {
    String id = holder.description.id();
    Leases.NewLease leased = leases.grant(id, granting).orElseThrow();
    workers.waitsNoMore(id);
    claims.leased(leased.task().id());
    int parts = parts(leased.task(), leased.id().attempt());
    List<Workers.Entry<W>> all = new ArrayList<>(List.of(holder));
    if (parts > 1) {
      freeFor(leased.task()).stream().limit(parts - 1L).forEach(all::add);
    }
    gatheringSince = OptionalLong.empty();
    List<String> ids = all.stream().map(worker -> worker.description.id()).toList();
    placement.count(faults.trustedWorkers());
    List<Work> works =
        keepers.leased(
            leased.id(), leased.task(), ids, placement.lease(leased.task(), ids, granting));
    for (int part = 0; part < all.size(); part++) {
      if (part > 0) {
        workers.waitsNoMore(ids.get(part));
        assistants.add(
            new Assistants.Seat(ids.get(part), leased.id(), id, leased.task()), granting);
      }
      Lease lease =
          new Lease(
              leased.id(),
              rules.leaseTimeout(),
              works.get(part),
              leased.task().policyVersion(),
              search.weightsVersion());
      search.tell(all.get(part).ref, new WorkerProtocol.LeaseGranted(lease));
      logGrant(leased.task(), leased.id().attempt(), ids.get(part));
    }
  }

  private void logGrant(Task task, int attempt, String worker) {
    LogEvent.LEASE_GRANTED.log(
        log.get(), task.id(), attempt, worker, task.kind(), task.architectures().size());
    if (attempt > 1) {
      LogEvent.LEASE_REISSUED.log(log.get(), task.id(), attempt, worker);
    }
  }
}
