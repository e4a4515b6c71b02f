package org.actornas.controller.lease;

import org.actornas.controller.team.TeamRules;

/**
 * How many workers train at once: in a round of the shared weights, and in the team of a model.
 *
 * @param size the number of leases in a round; 0 for one lease of each worker that is present
 * @param limit how many workers may train at the same time; 0 for any number
 * @param usesRoundsAlone whether a single worker's changes also go through the outer optimizer
 * @param compresses whether elastic rounds spare the network
 * @param weightsBytes the size of the shared weights; 0 if it is not known
 */
public record Parallelism(
    int size,
    int limit,
    boolean usesRoundsAlone,
    LeaseLengths lengths,
    boolean compresses,
    long weightsBytes,
    TeamRules teams) {

  /** Moving this many bytes takes a tenth of a second at 10 Gbit/s. */
  public static final long LARGE = 125_000_000;

  /** Whether moving the weights will take long. This counts only until it is measured. */
  public boolean hasLargeWeights() {
    return isElastic() && weightsBytes >= LARGE;
  }

  /** Whether the rounds are compressed. One worker's never are, so that its search repeats. */
  public boolean compressesWith(int workers) {
    return compresses && isElastic() && sizeWith(workers) > 1;
  }

  /** Whether rounds and teams follow the workers that come and go. */
  public boolean isElastic() {
    return size == 0;
  }

  /** The number of workers that train if this many workers are present. */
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
