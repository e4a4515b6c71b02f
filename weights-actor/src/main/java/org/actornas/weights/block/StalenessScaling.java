package org.actornas.weights.block;

/**
 * Scales a delta whose base version the store no longer has. The factor is {@code s = min((1 +
 * staleness)^-exponent, 1 / workers)}. Here, staleness is the number of versions since the base,
 * and workers is the number of workers that created those versions. A delta based on the current
 * version is not scaled.
 *
 * @param exponent at least 0; 0.5 by default. With 0, only the number of workers counts
 */
public record StalenessScaling(double exponent) {
  /**
   * The factor s.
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
