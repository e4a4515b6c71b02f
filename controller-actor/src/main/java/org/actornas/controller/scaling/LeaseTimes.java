package org.actornas.controller.scaling;

import java.util.HashMap;
import java.util.Map;
import org.actornas.controller.lease.LeaseLengths;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.Task;
import org.actornas.protocol.work.StepTally;

/**
 * Fits the leases of the final stage to time. A short lease loses little in a crash, and a long one
 * keeps a device from waiting while its model is loaded, validated and saved. Times are nanoseconds
 * from a monotonic clock.
 */
final class LeaseTimes {
  /** A lease may have this multiple of its wanted time, so that it seldom ends early. */
  private static final double TOLERANCE = 1.5;

  private final LeaseLengths lengths;
  private final Map<Long, Running> running = new HashMap<>();

  /** The time of a minibatch in each model's latest lease. */
  private final Map<String, Double> paces = new HashMap<>();

  private double latestGap = Double.POSITIVE_INFINITY;

  /**
   * The time of a lease without steps. Of two leases the shorter counts, as a program may start.
   */
  private double gap;

  private static final class Running {
    final long leased;
    long firstStep;
    long lastStep;
    long stepping;
    boolean isEnding;

    Running(long leased) {
      this.leased = leased;
    }
  }

  LeaseTimes(LeaseLengths lengths) {
    this.lengths = lengths;
  }

  void leased(Task task, long now) {
    if (lengths.followTime()) {
      running.put(task.id(), new Running(now));
    }
  }

  /** Takes a tally of a lease's holder. Returns whether the lease should end, to save its model. */
  boolean isLongEnough(Task.ModelTraining task, StepTally tally, long now) {
    Running lease = running.get(task.id());
    if (lease == null) {
      return false;
    }
    if (lease.stepping == 0) {
      lease.firstStep = now - tally.time().toNanos();
    }
    lease.lastStep = now;
    lease.stepping += tally.time().toNanos();
    long done = tally.minibatches() - task.finalist().done();
    if (done > 0) { // or else it computes a lost state again
      double pace = (double) lease.stepping / done;
      paces.put(task.finalist().name(), pace);
      double limit =
          Math.max((double) lengths.time().toNanos(), TOLERANCE * LeaseLengths.STEPS_PER_GAP * gap);
      lease.isEnding |=
          now - lease.firstStep > limit
              && pace * (task.until() - tally.minibatches()) > (TOLERANCE - 1) * limit;
    }
    return lease.isEnding;
  }

  /** Returns whether the lease has ended because it was long enough. */
  boolean finished(Task task, long now) {
    Running lease = running.remove(task.id());
    if (lease == null || lease.stepping == 0) {
      return false;
    }
    double own = (double) (lease.firstStep - lease.leased + now - lease.lastStep);
    // a first lease may have started the program, so only its end counts
    gap = Math.min(own, Double.isFinite(latestGap) ? latestGap : (double) (now - lease.lastStep));
    latestGap = own;
    return lease.isEnding;
  }

  /** The minibatches that a model's next lease should have at least; 0 if that is unknown. */
  int fewest(Finalist model) {
    return (int)
        (LeaseLengths.STEPS_PER_GAP
            * gap
            / paces.getOrDefault(model.name(), Double.POSITIVE_INFINITY));
  }
}
