package org.actornas.weights.block;

/**
 * Scales down a delta that cannot be merged because the store has discarded its base version. The
 * factor is {@code s = min((1 + staleness)^-exponent, 1 / workers)}. Here, staleness is the number
 * of versions since the base, and workers is the number of workers that created those versions. A
 * delta based on the current version is not scaled.
 *
 * @param exponent how strongly staleness reduces the factor. It must be at least 0, and the default
 *     is 0.5. If it is 0, the factor depends only on the number of workers
 */
public record StalenessScaling(double exponent) {
  /**
   * Returns the factor by which a delta is multiplied.
   *
   * @param staleness the block's version minus the delta's base version, at least 0
   * @param workersSince how many workers have changed the block since the base version
   */
  public float scale(long staleness, int workersSince) {
    if (staleness == 0) {
      return 1f;
    }
    return (float) Math.min(Math.pow(1.0 + staleness, -exponent), 1.0 / Math.max(1, workersSince));
  }
}
