package org.actornas.strategies;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;

/**
 * Keeps what an explorer has planned for a round, until the results before that round change. The
 * plan depends only on those results, so a resumed search makes the same one.
 */
final class Rounds {
  private final Objectives objectives;
  private final Function<List<Member>, List<Architecture>> planner;
  private List<List<Object>> known = List.of();
  private List<Architecture> planned = List.of();

  /**
   * @param planner turns the results before a round into its architectures
   */
  Rounds(Objectives objectives, Function<List<Member>, List<Architecture>> planner) {
    this.objectives = objectives;
    this.planner = planner;
  }

  /** Returns the architectures that follow these results, which must not be empty. */
  List<Architecture> after(List<Member> results) {
    List<List<Object>> key =
        results.stream().map(one -> List.<Object>of(one.architecture(), one.reward())).toList();
    if (!key.equals(known)) {
      planned = planner.apply(Member.compared(results, objectives));
      known = key;
    }
    return planned;
  }

  /** Adds a result. A full population drops its older half, so that whole rounds remain. */
  static List<Member> added(List<Member> population, Member result, int capacity) {
    List<Member> members = new ArrayList<>(population);
    members.add(result);
    return List.copyOf(
        members.subList(members.size() < capacity ? 0 : capacity / 2, members.size()));
  }
}
