package org.actornas.protocol.work;

/**
 * One worker's place in the data-parallel training of a model. Each worker trains on minibatches of
 * its own, and they average their changes at intervals. The averaged steps have less noise, so that
 * fewer of them take the place of a single worker's.
 *
 * @param rank the number of the worker, from 0. The first one also measures and saves the model
 * @param period the steps between two averages, or {@link #EVERY_STEP}
 */
public record DataParallel(int rank, int workers, int period) {
  /** The period of workers that average their gradients, and not the changes of their weights. */
  public static final int EVERY_STEP = 1;

  /**
   * The fewest steps between two averages of weights. With fewer, a GPU would mostly copy weights.
   */
  public static final int SHORTEST_PERIOD = 20;

  /** The share of a single worker's steps that no number of workers saves. */
  private static final double SERIAL = 0.2;

  private static final double SERIAL_WITH_GRADIENTS = 0.07;

  /** The steps of each of this many workers, as a share of a single worker's. */
  public static double cost(int workers) {
    return cost(workers, SHORTEST_PERIOD);
  }

  /** The {@link #cost(int)} with any period. */
  public static double cost(int workers, int period) {
    double serial = period == EVERY_STEP ? SERIAL_WITH_GRADIENTS : SERIAL;
    return workers == 1 ? 1 : serial + (1 - serial) / workers;
  }

  /** The factor on the learning rate that the mean gradient of so many minibatches allows. */
  public static double rateFactor(int minibatches) {
    return StrictMath.pow(minibatches, 0.35);
  }

  /** The steps that this worker takes in place of a single worker's. */
  public long steps(long alone) {
    return Math.min(alone, Math.max(1, Math.round(cost(workers, period) * (double) alone)));
  }
}
