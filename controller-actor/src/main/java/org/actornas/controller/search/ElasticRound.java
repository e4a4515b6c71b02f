package org.actornas.controller.search;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A round of one lease for each worker that asks. The round ends when all of them are done, or when
 * the workers that are done have waited too long. A late result counts in a later round, so no work
 * is lost.
 */
final class ElasticRound implements Round {
  /** The largest share of all members' time that may be spent waiting for slower members. */
  private static final double PATIENCE = 0.25;

  /** A worker is a straggler if this many rounds have ended during its last lease. */
  private static final int STRAGGLING = 2;

  private final Team team;
  private final Map<Long, Member> members = new HashMap<>();
  private final SortedMap<Long, TaskResult> results = new TreeMap<>();

  /** The number of the round in which each unfinished task was leased. */
  private final Map<Long, Long> leasedIn = new HashMap<>();

  /** The tasks of earlier rounds that workers still compute. */
  private final Set<Long> late = new HashSet<>();

  private final Set<String> stragglers = new HashSet<>();
  private long number;
  private long began;

  /**
   * @param finished the time of the result, since the round began; empty until it arrives
   */
  private record Member(String worker, OptionalLong finished) {}

  ElasticRound(Team team) {
    this.team = team;
  }

  @Override
  public boolean admits(String worker, Task task) {
    return !team.isFullWith(members.size() + late.size())
        && members.values().stream().noneMatch(member -> member.worker().equals(worker));
  }

  @Override
  public void leased(Task task, String worker, long now) {
    if (members.isEmpty()) {
      began = now;
    }
    members.put(task.id(), new Member(worker, OptionalLong.empty()));
    leasedIn.put(task.id(), number);
  }

  @Override
  public void lost(Task task) {
    members.remove(task.id());
    late.remove(task.id());
  }

  @Override
  public void finished(TaskResult result, long now) {
    long task = result.task().id();
    results.put(task, result);
    late.remove(task);
    members.computeIfPresent(
        task, (id, member) -> new Member(member.worker(), OptionalLong.of(now - began)));
    if (number - Objects.requireNonNull(leasedIn.remove(task)) >= STRAGGLING) {
      stragglers.add(result.worker());
    } else {
      stragglers.remove(result.worker());
    }
  }

  /**
   * The members that the round waits for: all but the stragglers, unless these are the majority.
   */
  private List<Member> awaited() {
    List<Member> quick =
        members.values().stream().filter(member -> !stragglers.contains(member.worker())).toList();
    return 2 * quick.size() >= members.size() ? quick : List.copyOf(members.values());
  }

  @Override
  public List<TaskResult> endIfOver(long now) {
    boolean isOver =
        !results.isEmpty()
            && (awaited().stream().allMatch(member -> member.finished().isPresent())
                || deadline().stream().anyMatch(deadline -> now - deadline >= 0));
    if (!isOver) {
      return List.of();
    }
    List<TaskResult> all = List.copyOf(results.values());
    results.clear();
    members.keySet().stream().filter(leasedIn::containsKey).forEach(late::add);
    members.clear();
    number++;
    return all;
  }

  /**
   * Returns the time t at which patience runs out. By then, the members that have finished at the
   * times f have waited for {@code sum(t - f)}, and all n members have spent {@code n t}.
   */
  @Override
  public OptionalLong deadline() {
    List<Member> awaited = awaited();
    long[] finished =
        awaited.stream().flatMapToLong(member -> member.finished().stream()).toArray();
    double excess = finished.length - PATIENCE * awaited.size();
    return excess > 0
        ? OptionalLong.of(began + (long) (Arrays.stream(finished).sum() / excess))
        : OptionalLong.empty();
  }
}
