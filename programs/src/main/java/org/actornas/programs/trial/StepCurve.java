package org.actornas.programs.trial;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Course;

/** The learning curve of a trial, in bounded memory. A repeated step replaces its earlier value. */
final class StepCurve {
  private static final int MOST_POINTS = 50;

  /** The reports of a task share one message, in which a point takes 20 bytes. */
  private static final int MOST_OF_A_TASK = 1500;

  /** The first point, the last one and the best one. */
  private static final int FEWEST_POINTS = 3;

  private static final int MOST_IN_MEMORY = 2000;

  private final Objective objective;
  private final int most;
  private NavigableMap<Double, Double> rewards = new TreeMap<>();

  /**
   * @param trials the number of trials in the task
   */
  StepCurve(Objective objective, int trials) {
    this.objective = objective;
    this.most = Math.min(MOST_POINTS, MOST_OF_A_TASK / trials);
  }

  void add(double step, double reward) {
    if (most >= FEWEST_POINTS && Double.isFinite(step) && Double.isFinite(reward)) {
      rewards.put(step, reward);
      if (rewards.size() > MOST_IN_MEMORY) {
        rewards = thinned(MOST_IN_MEMORY / 2);
      }
    }
  }

  List<Course.Point> points() {
    return (rewards.size() > most ? thinned(most) : rewards)
        .entrySet().stream()
            .map(point -> new Course.Point(point.getKey(), objective.cost(-point.getValue())))
            .toList();
  }

  /** Returns evenly spaced points and the best one. */
  private NavigableMap<Double, Double> thinned(int count) {
    double first = rewards.firstKey();
    double width = (rewards.lastKey() - first) / (count - 2);
    NavigableMap<Double, Double> fewer = new TreeMap<>();
    Stream.concat(
            IntStream.range(0, count - 2)
                .boxed()
                .flatMap(i -> Stream.ofNullable(rewards.ceilingEntry(first + i * width))),
            Stream.of(
                rewards.lastEntry(),
                Collections.max(rewards.entrySet(), Map.Entry.comparingByValue())))
        .forEach(point -> fewer.put(point.getKey(), point.getValue()));
    return fewer;
  }
}
