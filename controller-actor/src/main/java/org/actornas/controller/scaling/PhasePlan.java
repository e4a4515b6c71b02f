package org.actornas.controller.scaling;

import java.util.Optional;
import java.util.OptionalInt;
import org.actornas.controller.lease.LeaseLengths;
import org.actornas.controller.lease.Parallelism;
import org.actornas.protocol.work.DataParallel;
import org.actornas.runs.plan.SearchSettings;

/**
 * Chooses how many workers pay in each phase, and how long their leases are. With n workers, a
 * phase with the work W takes {@code W / n + c n}, where c is the time for which each worker
 * occupies the core node. That is shortest for {@code n = sqrt(W / c)}. Times are nanoseconds.
 *
 * @param cost empty until a round has ended
 * @param perStep the time to evaluate a controller step; 0 until it is measured
 */
record PhasePlan(
    Parallelism parallelism,
    SearchSettings settings,
    Optional<LeaseCosts.Cost> cost,
    double perStep) {
  /** The most workers that a search asks for. */
  static final int MOST = 1024;

  /** The workers that begin with large weights. A resumed search must send each of them all. */
  private static final int AT_FIRST = 16;

  /** A lease should compute this many times as long as it moves weights. */
  private static final double COMPUTING_PER_TRANSFER = 4;

  /** If a lease's transfer takes this many steps, the link is too slow to average gradients. */
  private static final double MOST_STEPS_PER_TRANSFER = 2;

  /** A training step computes this many times as much as an evaluation. */
  private static final double EVALUATIONS_PER_STEP = 3;

  /** A pull occupies the core node for less time than a push, which the store must also sum. */
  private static final double PULL_PER_PUSH = 2.0 / 3;

  /**
   * The most workers that pay in shared training. Fewer than one for each of the longest leases
   * would save no transfer.
   */
  int trainers() {
    int minibatches = settings.shared().minibatches();
    int leases = Math.min(MOST, (minibatches - 1) / parallelism.lengths().longest() + 1);
    return cost.map(usual -> Math.max(leases, paying(minibatches * usual.perMinibatch(), usual)))
        .orElseGet(this::unmeasured);
  }

  /** The most workers that pay in the controller steps. */
  int evaluators() {
    return cost.map(
            usual -> paying(settings.controller().steps() * step(usual) / PULL_PER_PUSH, usual))
        .orElseGet(this::unmeasured);
  }

  private double step(LeaseCosts.Cost usual) {
    return perStep > 0
        ? perStep
        : settings.controller().architecturesPerStep()
            * usual.perMinibatch()
            / EVALUATIONS_PER_STEP;
  }

  private int unmeasured() {
    return parallelism.hasLargeWeights() ? AT_FIRST : MOST;
  }

  /** Two workers always stay, so that one can take over the task of the other. */
  private int paying(double work, LeaseCosts.Cost usual) {
    return parallelism.isElastic() && usual.movesSlowly()
        ? (int) Math.max(2, Math.min(MOST, Math.round(Math.sqrt(work / usual.perWorker()))))
        : MOST;
  }

  /**
   * Returns the minibatches of a lease, so that moving the weights is a small part of it and all
   * rounds are full. The leases of one worker grow only if they follow times, so that its search is
   * repeatable.
   */
  int leaseLength(int workers) {
    int shortest = settings.shared().minibatchesPerLease();
    if (workers == 1 && parallelism.sizeWith(1) == 1 && parallelism.lengths().followTime()) {
      double paying =
          cost.map(usual -> LeaseLengths.STEPS_PER_GAP * usual.transfer() / usual.perMinibatch())
              .orElse(0.0);
      return (int)
          Math.max(
              shortest,
              Math.min(
                  paying,
                  Math.min(settings.shared().minibatches(), parallelism.lengths().longestAlone())));
    }
    double wanted =
        cost.map(
                usual ->
                    usual.movesSlowly()
                        ? COMPUTING_PER_TRANSFER * usual.transfer() / usual.perMinibatch()
                        : 0)
            .orElse(parallelism.hasLargeWeights() ? Double.POSITIVE_INFINITY : 0);
    double length = Math.min(wanted, parallelism.lengths().longest());
    if (length <= shortest || workers == 1) {
      return shortest;
    }
    double perWorker = (double) settings.shared().minibatches() / workers;
    double fullRounds =
        Math.max(
            Math.ceil(perWorker / parallelism.lengths().longest()), Math.rint(perWorker / length));
    return Math.max(shortest, (int) Math.ceil(perWorker / fullRounds));
  }

  /**
   * Returns the minibatches of a GPU's lease, whose steps take less time than moving its weights.
   * Each worker gets its whole share of the epoch, so the weights leave the GPU about once for each
   * checkpoint. The result is empty if a lease need not be so long.
   */
  OptionalInt leaseLengthOnGpus(int workers) {
    int longest = parallelism.lengths().longestOnGpu();
    if (longest == 0 || (workers > 1 && parallelism.weightsBytes() < Parallelism.LARGE)) {
      return OptionalInt.empty();
    }
    int share = Math.ceilDiv(settings.shared().minibatches(), workers);
    return OptionalInt.of(
        Math.max(
            settings.shared().minibatchesPerLease(),
            Math.ceilDiv(share, Math.max(1, Math.ceilDiv(share, longest)))));
  }

  /**
   * Returns how many of some workers train a model of the finals soonest.
   *
   * @param period the steps between two averages, each of which costs about as much as a round
   */
  int perModel(int available, int period) {
    LeaseCosts.Cost usual =
        cost.filter(each -> parallelism.isElastic() && each.movesSlowly()).orElse(null);
    if (usual == null) {
      return available;
    }
    int best = 1;
    double shortest = 1;
    for (int parts = 2; parts <= available; parts++) {
      double time =
          DataParallel.cost(parts)
              * (1 + parts * usual.perWorker() / (period * usual.perMinibatch()));
      if (time < shortest) {
        best = parts;
        shortest = time;
      }
    }
    return best;
  }

  /**
   * Whether averaging at every step is worth a try. It moves four times the bytes of a compressed
   * round.
   */
  boolean allowsGradients() {
    return !parallelism.isElastic()
        || cost.stream()
            .allMatch(usual -> usual.transfer() < MOST_STEPS_PER_TRANSFER * usual.perMinibatch());
  }
}
