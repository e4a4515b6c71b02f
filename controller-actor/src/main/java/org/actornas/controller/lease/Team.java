package org.actornas.controller.lease;

import java.time.Duration;

/**
 * The workers that train the shared weights together.
 *
 * @param size the number of leases in a round; 0 for one lease of each worker that is present
 * @param limit how many workers may train at the same time; 0 for any number
 * @param usesRoundsAlone whether a single worker's changes also go through the outer optimizer
 * @param compresses whether the rounds of an elastic team spare the network
 * @param weightsBytes the size of the shared weights; 0 if it is not known
 */
public record Team(
    int size,
    int limit,
    boolean usesRoundsAlone,
    LeaseLengths lengths,
    boolean compresses,
    long weightsBytes,
    PerModel perModel) {

  /**
   * The workers that train one model of the finals together.
   *
   * @param averagesGradients whether they average their gradients at every step, if that pays
   * @param period the steps between two averages of their weights; 0 to follow the shared training
   */
  public record PerModel(int most, boolean averagesGradients, int period) {
    public PerModel(int most, boolean averagesGradients) {
      this(most, averagesGradients, 0);
    }
  }

  /** Moving this many bytes takes a tenth of a second at 10 Gbit/s. */
  private static final long LARGE = 125_000_000;

  /** A team whose leases do not follow times. */
  public Team(
      int size,
      int limit,
      boolean usesRoundsAlone,
      int longestLease,
      boolean compresses,
      long weightsBytes,
      PerModel perModel) {
    this(
        size,
        limit,
        usesRoundsAlone,
        new LeaseLengths(longestLease, Duration.ZERO, 0),
        compresses,
        weightsBytes,
        perModel);
  }

  /** A team without compression, in whose finals each worker trains a model of its own. */
  public Team(int size, int limit, boolean usesRoundsAlone, int longestLease) {
    this(size, limit, usesRoundsAlone, longestLease, false, 0, new PerModel(1, false));
  }

  /** Whether moving the weights will take long. This counts only until it is measured. */
  public boolean hasLargeWeights() {
    return isElastic() && weightsBytes >= LARGE;
  }

  /** Whether the rounds are compressed. One worker's never are, so that its search repeats. */
  public boolean compressesWith(int workers) {
    return compresses && isElastic() && sizeWith(workers) > 1;
  }

  /** The workers of each model, if this many workers and models take part in the finals. */
  public int perModelWith(int workers, int models) {
    return Math.max(1, Math.min(perModel.most(), sizeWith(workers) / Math.max(1, models)));
  }

  /** Whether the team follows the workers that come and go. */
  public boolean isElastic() {
    return size == 0;
  }

  /** The size of the team if this many workers are present. */
  public int sizeWith(int workers) {
    if (!isElastic()) {
      return size;
    }
    return isFullWith(workers) ? limit : Math.max(1, workers);
  }

  /** Whether a further worker may not train, if this many do. */
  public boolean isFullWith(int workers) {
    return limit > 0 && workers >= limit;
  }

  /** Whether the store merges changes in rounds if this many workers are present. */
  public boolean usesRoundsWith(int workers) {
    return usesRoundsAlone || sizeWith(workers) > 1;
  }
}
