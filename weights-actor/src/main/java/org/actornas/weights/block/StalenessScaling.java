package org.actornas.weights.block;

/**
 * Scales down a delta whose block has changed since the worker pulled it.
 *
 * @param exponent how strongly staleness reduces the factor, at least 0
 */
public record StalenessScaling(double exponent) {
  /**
   * Returns the factor by which a delta is multiplied, {@code (1 + staleness)^-exponent}.
   *
   * @param staleness the block's version minus the delta's base version, at least 0
   */
  public float scale(long staleness) {
    return (float) Math.pow(1.0 + staleness, -exponent);
  }
}
