package org.actornas.controller.search;

/**
 * The workers that train the shared weights together.
 *
 * @param size the number of leases in a round; 0 for one lease of each worker that is present
 * @param limit how many workers may train at the same time; 0 for any number
 * @param usesRoundsAlone whether a single worker's changes also go through the outer optimizer
 * @param longestLease the most minibatches that a lease of an elastic team may grow to
 */
public record Team(int size, int limit, boolean usesRoundsAlone, int longestLease) {
  /** Whether the team follows the workers that come and go. */
  public boolean isElastic() {
    return size == 0;
  }

  /** The size of the team if this many workers are present. */
  int sizeWith(int workers) {
    if (!isElastic()) {
      return size;
    }
    return isFullWith(workers) ? limit : Math.max(1, workers);
  }

  /** Whether a further worker may not train, if this many do. */
  boolean isFullWith(int workers) {
    return limit > 0 && workers >= limit;
  }

  /** Whether the store merges changes in rounds if this many workers are present. */
  boolean usesRoundsWith(int workers) {
    return usesRoundsAlone || sizeWith(workers) > 1;
  }
}
