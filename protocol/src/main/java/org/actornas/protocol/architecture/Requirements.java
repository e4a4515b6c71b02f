package org.actornas.protocol.architecture;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.actornas.protocol.architecture.SearchSpace.Condition;
import org.actornas.protocol.architecture.SearchSpace.Decision;

/**
 * Everything that some conditions require of an architecture. This includes the conditions of the
 * decisions that they refer to.
 *
 * @param conditions one condition for each decision that is involved, in sampling order
 */
public record Requirements(List<Condition> conditions) {

  /** Finds the requirements of conditions that refer to the given decisions. */
  public static Requirements of(List<Decision> decisions, List<Condition> conditions) {
    TreeMap<Integer, Set<Integer>> allowed = new TreeMap<>();
    conditions.forEach(condition -> restrict(allowed, condition));
    for (Integer step = allowed.lowerKey(decisions.size());
        step != null;
        step = allowed.lowerKey(step)) {
      decisions.get(step).conditions().forEach(condition -> restrict(allowed, condition));
    }
    return new Requirements(
        allowed.entrySet().stream()
            .map(entry -> new Condition(entry.getKey(), entry.getValue()))
            .toList());
  }

  /** Whether an architecture can meet these and other requirements at once. */
  public boolean overlap(Requirements other) {
    int at = 0;
    for (Condition mine : conditions) {
      while (at < other.conditions.size() && other.conditions.get(at).step() < mine.step()) {
        at++;
      }
      if (at < other.conditions.size()
          && other.conditions.get(at).step() == mine.step()
          && Collections.disjoint(mine.values(), other.conditions.get(at).values())) {
        return false;
      }
    }
    return canBeMet() && other.canBeMet();
  }

  private static void restrict(Map<Integer, Set<Integer>> allowed, Condition condition) {
    allowed
        .computeIfAbsent(condition.step(), step -> new HashSet<>(condition.values()))
        .retainAll(condition.values());
  }

  /** Whether any architecture meets the requirements. */
  public boolean canBeMet() {
    return conditions.stream().noneMatch(condition -> condition.values().isEmpty());
  }
}
