package org.actornas.protocol.work;

/**
 * One worker's part in the training of a model by several. Each trains on minibatches of its own,
 * and they average their changes at intervals. The averaged steps have less noise, so that fewer of
 * them take the place of a single worker's.
 *
 * @param part the number of the worker, from 0. The first one also measures and saves the model
 * @param period the steps between two averages
 */
public record Share(int part, int parts, int period) {
  /** The fewest steps between two averages. With fewer, a GPU would mostly copy weights. */
  public static final int SHORTEST_PERIOD = 20;

  /** The share of a single worker's steps that no number of workers saves. */
  private static final double SERIAL = 0.2;

  /** The steps of each of this many workers, as a share of a single worker's. */
  public static double cost(int parts) {
    return parts == 1 ? 1 : SERIAL + (1 - SERIAL) / parts;
  }

  /** The steps that this worker takes in place of a single worker's. */
  public long steps(long alone) {
    return Math.min(alone, Math.max(1, Math.round(cost(parts) * (double) alone)));
  }
}
