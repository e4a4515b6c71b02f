package org.actornas.controller.scaling;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.actornas.controller.lease.Parallelism;
import org.actornas.controller.task.Task;
import org.actornas.controller.task.TaskResult;

/**
 * A round of the workers that ask. It waits only for those that keep {@linkplain Paces#ofRound its
 * pace}, and faster ones fill the time with further leases. A late result counts in a later round,
 * so no work is lost.
 */
final class ElasticRound implements Round {
  /** The round gives up on a lease that takes this many times as long as the round should. */
  static final double PATIENCE = 1.5;

  private final Parallelism parallelism;
  private final Paces paces;
  private final LongSupplier openTasks;
  private final IntSupplier paying;

  /** The unfinished leases of this round, by task. */
  private final Map<Long, Member> running = new HashMap<>();

  private final Map<Long, Member> finished = new HashMap<>();

  /** The unfinished leases of earlier rounds. */
  private final Map<Long, Member> late = new HashMap<>();

  private final SortedMap<Long, TaskResult> results = new TreeMap<>();
  private double pace;

  /** The slowest pace of a finished member. It exceeds the round's if all workers slow down. */
  private double slowest;

  private record Member(String worker, long began, int minibatches) {
    long endAt(double pace) {
      return began + (long) (pace * minibatches);
    }
  }

  /**
   * @param openTasks returns the number of training tasks that are not merged yet
   * @param paying returns the most leases that pay in a round
   */
  ElasticRound(Parallelism parallelism, Paces paces, LongSupplier openTasks, IntSupplier paying) {
    this.paying = paying;
    this.parallelism = parallelism;
    this.paces = paces;
    this.openTasks = openTasks;
  }

  @Override
  public boolean admits(String worker, Task task, long now) {
    if (parallelism.isFullWith(running.size() + finished.size() + late.size())
        || running.size() + finished.size() >= paying.getAsInt()
        || has(running, worker)
        || has(late, worker)) {
      return false;
    }
    int minibatches = task.architectures().size();
    double needs = paces.of(worker) * minibatches;
    long left =
        awaited()
            .mapToLong(member -> member.endAt(paces.of(member.worker())) - now)
            .reduce(0, Math::max);
    if (has(finished, worker)) {
      return needs <= (double) left;
    }
    // An epoch waits for all its tasks, so a slow worker leaves the last ones to the others.
    double expected = pace > 0 ? pace : paces.usual(); // the members so far may all be new
    Member holder = running.get(task.id()); // of an overdue task
    return awaited().allMatch(member -> member.equals(holder))
        || needs <= (double) left + roundsToCome() * expected * minibatches;
  }

  private static boolean has(Map<Long, Member> members, String worker) {
    return members.values().stream().anyMatch(member -> member.worker().equals(worker));
  }

  /** The number of rounds of this size that the tasks without a lease would fill. */
  private double roundsToCome() {
    return Math.ceil((double) waiting() / (double) (awaited().count() + finished.size()));
  }

  private long waiting() {
    return openTasks.getAsLong() - running.size() - late.size() - results.size();
  }

  private Stream<Member> awaited() {
    return running.values().stream().filter(member -> paces.of(member.worker()) <= pace);
  }

  @Override
  public void leased(Task task, String worker, long now) {
    running.put(task.id(), new Member(worker, now, task.architectures().size()));
    choosePace();
  }

  @Override
  public void lost(Task task) {
    running.remove(task.id());
    late.remove(task.id());
    choosePace();
  }

  @Override
  public void finished(TaskResult result, long now) {
    long task = result.task().id();
    results.put(task, result);
    late.remove(task);
    Member member = running.remove(task);
    if (member != null) {
      finished.put(task, member);
      slowest = Math.max(slowest, (double) (now - member.began()) / member.minibatches());
    }
    choosePace();
  }

  private void choosePace() {
    pace =
        paces.ofRound(
            Stream.of(running, finished, late)
                .flatMap(members -> members.values().stream())
                .map(Member::worker));
  }

  @Override
  public List<TaskResult> endIfOver(long now) {
    if (results.isEmpty() || deadline().stream().anyMatch(deadline -> now - deadline < 0)) {
      return List.of();
    }
    List<TaskResult> all = List.copyOf(results.values());
    results.clear();
    late.putAll(running);
    running.clear();
    finished.clear();
    slowest = 0;
    return all;
  }

  @Override
  public OptionalLong deadline() {
    // With no task left to begin, an early end would only give everybody another change to pull.
    Stream<Member> members = waiting() == 0 ? running.values().stream() : awaited();
    return results.isEmpty()
        ? OptionalLong.empty()
        : members.mapToLong(member -> member.endAt(PATIENCE * Math.max(pace, slowest))).max();
  }
}
