package org.actornas.controller.scaling;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.actornas.controller.finals.StagesLeft;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.plan.TaskSizes;

/**
 * Estimates how long the stages after the epochs take with the present workers. The speed of shared
 * training stands in until a stage has finished a lease. Times are nanoseconds from a monotonic
 * clock.
 */
final class ClosingTime {
  /** Scoring has no backward pass, which takes twice as long as the forward pass. */
  private static final int SCORING_SPEEDUP = 3;

  /** The weight of a stage's earlier leases in its speed, after each further one. */
  private static final double MEMORY = 0.7;

  private final TaskSizes sizes;
  private final WorkerSpeeds speeds;
  private final LeaseCosts costs;
  private final Map<Long, Start> starts = new HashMap<>();
  private final Map<Phase, Speed> measured = new EnumMap<>(Phase.class);

  /**
   * @param steps the steps of each worker; 1 for a whole retraining
   */
  private record Start(long time, double steps) {}

  private record Speed(double nanos, double steps) {
    Speed then(Speed next) {
      return new Speed(MEMORY * nanos + next.nanos, MEMORY * steps + next.steps);
    }
  }

  ClosingTime(TaskSizes sizes, WorkerSpeeds speeds, LeaseCosts costs) {
    this.costs = costs;
    this.sizes = sizes;
    this.speeds = speeds;
  }

  /**
   * @param cost the steps of each worker for a minibatch
   */
  void leased(Task.ModelTraining task, double cost, long now) {
    double steps =
        task.stage() == Phase.FINALS ? cost * (double) (task.until() - task.finalist().done()) : 1;
    starts.put(task.id(), new Start(now, steps));
  }

  /**
   * @param share the part of the lease that is done; 0 if it says nothing of the speed
   */
  void finished(Task.ModelTraining task, double share, long now) {
    Start start = starts.remove(task.id());
    if (start != null && share > 0) {
      measured.merge(
          task.stage(),
          new Speed((double) (now - start.time()), share * start.steps()),
          Speed::then);
    }
  }

  /** Returns the estimate, or NaN if no speed is known. */
  double nanos(StagesLeft left, int workers, long now) {
    double scoring =
        left.races() == 0
            ? 0
            : turns(left.races(), workers)
                * left.passes()
                / left.races()
                * sizes.pass()
                * perUnit()
                / SCORING_SPEEDUP;
    double perRetraining = perStep(Phase.RETRAINING, sizes.retraining());
    double perMinibatch = perStep(Phase.FINALS, sizes.finalsMinibatch());
    double retraining =
        left.retrainings() == 0 ? 0 : turns(left.retrainings(), workers) * perRetraining;
    double finals = left.steps() == 0 ? 0 : left.steps() * perMinibatch;
    double perStep = left.retrainings() > 0 ? perRetraining : perMinibatch;
    double underWay =
        starts.values().stream()
            .mapToDouble(start -> Math.min((double) (now - start.time()), perStep * start.steps()))
            .average()
            .orElse(0);
    return Math.max(0, scoring + retraining + finals - underWay);
  }

  private static double turns(int tasks, int atOnce) {
    return Math.ceil((double) tasks / atOnce);
  }

  private double perStep(Phase stage, double size) {
    Speed speed = measured.get(stage);
    return speed == null ? size * perUnit() : speed.nanos() / speed.steps();
  }

  private double perUnit() {
    double training =
        costs.usual().map(LeaseCosts.Cost::perMinibatch).orElse(0.0) / sizes.minibatch();
    double evaluating = speeds.evaluating().usual() / sizes.evaluation();
    return training > 0 ? training : evaluating > 0 ? evaluating : Double.NaN;
  }
}
