package org.actornas.controller.lease;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.work.WorkerDescription;
import org.slf4j.Logger;

/**
 * Tells a broken worker from a task that fails everywhere, by repeating the task on another node. A
 * search with one node is not affected. Times are nanoseconds from a monotonic clock.
 *
 * <pre>
 *            other nodes complete two tasks         the pause is over
 *            at which it has failed in a row
 *   trusted -------------------------------> set aside ----------> on probation
 *      ^                                         ^--- it fails ------/   |
 *      \------------------------- it completes a task -------------------/
 * </pre>
 */
final class FaultyWorkerDetector {
  private static final int STRIKES = 2;

  /** A worker that has failed this often in a row is not asked for a third opinion. */
  private static final int UNPROMISING = 3;

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(15);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

  /** A worker on probation waits this long for a new task, before it repeats a failed one. */
  private static final Duration NEW_TASK = Duration.ofSeconds(2);

  private final Supplier<Set<String>> present;
  private final Supplier<Logger> log;
  private final Map<String, Conduct> conducts = new HashMap<>();

  /** The nodes on which each open task has failed. */
  private final Map<Long, Set<String>> failedOn = new HashMap<>();

  private List<String> expected = List.of();

  /** What a worker has done since its last success. */
  private static final class Conduct {
    final Set<Long> failed = new HashSet<>();
    boolean hasSucceeded;
    boolean hasSpoiledTeam;
    int strikes;
    String reason = "";
    Duration pause = FIRST_PAUSE;
    long probation;

    boolean isTrusted() {
      return strikes < STRIKES;
    }
  }

  /**
   * @param present returns the ids of the search's workers
   */
  FaultyWorkerDetector(Supplier<Set<String>> present, Supplier<Logger> log) {
    this.present = present;
    this.log = log;
  }

  private Conduct conduct(String worker) {
    return conducts.computeIfAbsent(worker, id -> new Conduct());
  }

  /** Lets failed tasks wait for these nodes too, because a broken node may be ready first. */
  void expect(List<String> nodes) {
    expected = nodes;
  }

  /** A user who has repaired a node often restarts it, so its pause ends. */
  void joined(String worker, long now) {
    conduct(worker).probation = now;
  }

  /** Records a failure. Returns whether it says nothing about the task yet. */
  boolean excuses(long task, String worker, String reason, long now) {
    Conduct conduct = conduct(worker);
    boolean wasSound = conduct.hasSucceeded && conduct.failed.isEmpty();
    conduct.failed.add(task);
    conduct.reason = "%.600s".formatted(reason); // a status has the reasons of all workers
    Set<String> nodes = failedOn.computeIfAbsent(task, id -> new HashSet<>());
    nodes.add(WorkerDescription.nodeOf(worker));
    if (!conduct.isTrusted()) {
      setAside(worker, conduct, now);
      return true;
    }
    return !(wasSound && nodes.size() > 1) && awaitsAnotherNode(task);
  }

  /**
   * Notes a failure that has cost a whole team its lease. A new worker gets no second such chance.
   */
  void spoiledTeam(String worker) {
    conduct(worker).hasSpoiledTeam = !conduct(worker).hasSucceeded;
  }

  void succeeded(long task, String worker, long now) {
    if (!conduct(worker).isTrusted()) {
      LogEvent.WORKER_RECOVERED.log(log.get(), worker);
    }
    conducts.remove(worker);
    conduct(worker).hasSucceeded = true;
    Set<String> nodes = failedOn.remove(task);
    if (nodes != null && !nodes.contains(WorkerDescription.nodeOf(worker))) {
      conducts.forEach(
          (other, conduct) -> {
            if (conduct.failed.contains(task) && conduct.isTrusted()) {
              conduct.strikes += conduct.hasSpoiledTeam ? STRIKES : 1;
              if (!conduct.isTrusted()) {
                setAside(other, conduct, now);
              }
            }
          });
    }
  }

  /** Forgets a task whose failure counts. */
  void settled(long task) {
    failedOn.remove(task);
  }

  private void setAside(String worker, Conduct conduct, long now) {
    LogEvent.WORKER_SET_ASIDE.log(log.get(), worker, conduct.pause.toSeconds(), conduct.reason);
    conduct.probation = now + conduct.pause.toNanos();
    conduct.pause = Collections.min(List.of(conduct.pause.multipliedBy(2), LONGEST_PAUSE));
  }

  private boolean awaitsAnotherNode(long task) {
    Set<String> tried = failedOn.get(task);
    if (tried == null) {
      return false;
    }
    Set<String> preparing = new HashSet<>(expected);
    present.get().forEach(worker -> preparing.remove(WorkerDescription.nodeOf(worker)));
    return !tried.containsAll(preparing)
        || present.get().stream().anyMatch(worker -> canJudge(worker, tried));
  }

  private boolean canJudge(String worker, Set<String> tried) {
    Conduct conduct = conduct(worker);
    return conduct.isTrusted()
        && !tried.contains(WorkerDescription.nodeOf(worker))
        && (tried.size() == 1 || conduct.failed.size() < UNPROMISING);
  }

  /** Whether a worker may take a waiting task. */
  boolean allows(String worker, long task, long now) {
    Set<String> tried = failedOn.get(task);
    if (tried == null) {
      return allowsNewTask(worker, now);
    }
    if (awaitsAnotherNode(task)) {
      return canJudge(worker, tried);
    }
    return conduct(worker).isTrusted()
        || (trusted() == 0 && now - conduct(worker).probation >= NEW_TASK.toNanos());
  }

  /** A worker that may be broken waits for the verdict, or it would begin all trials at once. */
  boolean allowsNewTask(String worker, long now) {
    Conduct conduct = conduct(worker);
    return conduct.isTrusted()
        ? failedOn.keySet().stream()
                .filter(conduct.failed::contains)
                .filter(this::awaitsAnotherNode)
                .count()
            < STRIKES
        : now - conduct.probation >= 0;
  }

  /** The number of present workers that are neither set aside nor on probation. */
  int trusted() {
    return trustedWorkers().size();
  }

  List<String> trustedWorkers() {
    return present.get().stream().filter(worker -> conduct(worker).isTrusted()).toList();
  }

  /** Whether a task waits for a worker that can judge it. */
  boolean isPending() {
    return failedOn.keySet().stream().anyMatch(this::awaitsAnotherNode);
  }

  /** Why a worker gets no task; empty if this class does not hold it back. */
  Optional<String> hindrance(String worker) {
    Conduct conduct = conduct(worker);
    if (!conduct.isTrusted()) {
      return Optional.of(
          WorkerStatus.SET_ASIDE
              + "it fails where other nodes succeed, and is tried again later. "
              + conduct.reason);
    }
    return Optional.of("another node repeats its failed tasks")
        .filter(any -> conduct.failed.stream().anyMatch(this::awaitsAnotherNode));
  }
}
