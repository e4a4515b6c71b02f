package org.actornas.controller.core;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.actornas.controller.task.Task;
import org.actornas.protocol.work.StepTally;
import org.actornas.runs.results.TrainingPoint;

/** Joins the tallies of workers into points on the learning curve of each model. */
final class LearningCurves {

  /** The seconds of training between two points. They double from the first to the longest. */
  private static final double FIRST_INTERVAL = 1;

  private static final double LONGEST_INTERVAL = 10;

  /** The mean of fewer steps is noisy, so they get the longest interval. */
  private static final int FEWEST_STEPS = 20;

  private final Map<String, Sum> sums = new HashMap<>();
  private Optional<TrainingPoint> latest = Optional.empty();

  private record Sum(
      double interval, double seconds, long steps, double loss, long tokens, long minibatches) {

    Sum(double interval) {
      this(interval, 0, 0, 0, 0, 0);
    }

    Sum plus(StepTally tally, int workers) {
      int finite = Double.isFinite(tally.loss()) ? tally.steps() : 0;
      return new Sum(
          interval,
          seconds + tally.time().toNanos() / 1e9 / workers,
          steps + finite,
          finite == 0 ? loss : loss + finite * tally.loss(),
          tokens + tally.tokens(),
          minibatches + tally.steps());
    }
  }

  /**
   * Returns a point if one is due.
   *
   * @param workers the size of the task's team
   */
  Optional<TrainingPoint> add(Task.ModelTraining task, int workers, StepTally tally) {
    String name = task.finalist().name();
    Sum sum = sums.getOrDefault(name, new Sum(FIRST_INTERVAL)).plus(tally, workers);
    // the position must reach the total, or the last tests look like a stalled training
    boolean ends =
        tally.minibatches() == task.total()
            && !task.finalist().yardstick()
            && latest.stream().allMatch(last -> last.minibatches() < last.total());
    boolean isDue =
        sum.seconds() >= (sum.steps() < FEWEST_STEPS ? LONGEST_INTERVAL : sum.interval());
    if (!isDue && !ends) {
      sums.put(name, sum);
      return Optional.empty();
    }
    sums.put(name, new Sum(Math.min(LONGEST_INTERVAL, 2 * sum.interval())));
    Optional<TrainingPoint> point =
        Optional.of(
            new TrainingPoint(
                name,
                tally.minibatches(),
                task.total(),
                sum.loss() / sum.steps(),
                tally.rate(),
                sum.tokens() == 0 ? Double.NaN : Math.rint(sum.tokens() / sum.seconds()),
                Double.NaN,
                sum.minibatches() / sum.seconds()));
    if (!task.finalist().yardstick()) {
      latest = point;
    }
    return point;
  }

  /** The newest point of a model other than a yardstick. */
  Optional<TrainingPoint> latest() {
    return latest;
  }
}
