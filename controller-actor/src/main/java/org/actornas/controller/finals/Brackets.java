package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.FinalsPlan;

/**
 * Divides final candidates by their place along a front. A candidate belongs to the last bracket
 * whose bounds it meets, so a small model competes with small ones.
 *
 * @param bounds for each bracket, the highest costs in the objectives after the first. Missing ones
 *     are unlimited
 */
record Brackets(Objectives objectives, List<List<Double>> bounds) {

  /**
   * Takes the user's bounds, or else spreads the brackets over the front of the candidates.
   *
   * @param candidates those that meet the constraints
   */
  static Brackets of(FinalsPlan.Front wanted, List<Trial> candidates, Objectives objectives) {
    Brackets one = new Brackets(objectives, List.of(List.of()));
    if (objectives.others().isEmpty()) {
      return one;
    }
    if (!wanted.bounds().isEmpty()) {
      Brackets given =
          new Brackets(
              objectives,
              wanted.bounds().stream()
                  .map(objectives.others().get(0)::cost)
                  .sorted(Comparator.reverseOrder())
                  .map(List::of)
                  .toList());
      return candidates.stream().anyMatch(trial -> given.placeOf(trial) >= 0) ? given : one;
    }
    List<List<Double>> front =
        objectives.rank(candidates).front().stream()
            .map(entry -> Arrays.stream(objectives.costs(entry.report())).skip(1).boxed().toList())
            .distinct()
            .toList();
    List<List<Double>> bounds = new ArrayList<>(one.bounds);
    int count = Math.min(wanted.models(), front.size());
    for (int i = 1; i < count; i++) {
      bounds.add(front.get(i * (front.size() - 1) / (count - 1)));
    }
    return new Brackets(objectives, bounds);
  }

  /** Returns the trials of each bracket, in their order. Those beyond all bounds are left out. */
  List<List<Trial>> divide(List<Trial> trials) {
    return IntStream.range(0, bounds.size())
        .mapToObj(place -> trials.stream().filter(trial -> placeOf(trial) == place).toList())
        .toList();
  }

  private int placeOf(Trial trial) {
    double[] costs = objectives.costs(trial.result());
    return IntStream.range(0, bounds.size())
        .filter(place -> meets(costs, bounds.get(place)))
        .max()
        .orElse(-1);
  }

  private static boolean meets(double[] costs, List<Double> bound) {
    return IntStream.range(0, bound.size()).allMatch(i -> costs[i + 1] <= bound.get(i));
  }
}
