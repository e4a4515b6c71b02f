package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.actornas.protocol.work.Rungs;

/**
 * Decides which programs to stop early. When a program reaches a {@linkplain Rungs rung}, it
 * continues only if its reward is in the best third of the latest rewards at that rung. This is
 * asynchronous successive halving (ASHA; Li et al., 2020), in which no program waits for another
 * one.
 */
public final class SuccessiveHalving {
  /** Bounds the cost of a comparison and the size of a checkpoint. */
  private static final int KEPT = 1000;

  /** The latest rewards at each rung, by task. */
  private final List<NavigableMap<Long, Double>> rewards = new ArrayList<>();

  /**
   * Records a reward and returns whether the program may continue. If an evaluation is repeated,
   * its new reward replaces the earlier one.
   *
   * @param reward the reward of the program; NaN if its training has diverged. A diverged program
   *     is always stopped
   */
  public boolean goesOn(int rung, long task, double reward) {
    while (rewards.size() <= rung) {
      rewards.add(new TreeMap<>());
    }
    NavigableMap<Long, Double> all = rewards.get(rung);
    while (all.size() >= KEPT) {
      all.pollFirstEntry();
    }
    all.put(task, reward);
    long better = all.values().stream().filter(other -> other > reward).count();
    return !Double.isNaN(reward) && better < Math.max(1, all.size() / Rungs.FACTOR);
  }

  /** The reward of a task at each rung; NaN where it has none. */
  public List<Double> rewardsOf(long task) {
    return rewards.stream().map(rung -> rung.getOrDefault(task, Double.NaN)).toList();
  }

  List<Map<Long, Double>> snapshot() {
    return rewards.stream().map(Map::copyOf).toList();
  }

  void restore(List<Map<Long, Double>> saved) {
    saved.forEach(rung -> rewards.add(new TreeMap<>(rung)));
  }
}
