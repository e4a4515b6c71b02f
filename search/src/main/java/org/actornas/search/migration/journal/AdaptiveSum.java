package org.actornas.search.migration.journal;

import org.actornas.protocol.weights.BlockSize;

/**
 * Merges two concurrent changes to a matrix, row by row. The result is roughly their sum, without
 * counting their common component twice. If x and m are the two changes of a row, the merged change
 * is
 *
 * <pre>
 *   x + m                      if x . m <= 0
 *   (1 - cx) x + (1 - cm) m    otherwise
 *
 *   cx = min(1, x . m / (2 |x|^2)),    cm = min(1, x . m / (2 |m|^2))
 * </pre>
 *
 * Orthogonal changes are added. Two equal changes count as one. If one of two parallel changes is
 * at least twice as long as the other, the shorter one is dropped. This is Adasum (Maleki et al.,
 * 2020, arXiv 2006.02924, equation 4), except that cx and cm are clamped to the range 0 to 1. The
 * upper limit prevents a change from being reversed.
 */
final class AdaptiveSum {
  private final float[] values;
  private double taken;
  private double whole;

  private AdaptiveSum(float[] now) {
    this.values = new float[now.length];
  }

  /**
   * Merges a delta with the changes that were applied after the delta's base version.
   *
   * @param size the size of the matrix. A matrix with a single column is merged as one row
   * @param base the values before both changes
   * @param now the current values, base + m
   * @param delta the change x, which is not yet in the current values
   */
  static AdaptiveSum of(BlockSize size, float[] base, float[] now, float[] delta) {
    AdaptiveSum sum = new AdaptiveSum(now);
    int row = size.columns() == 1 ? size.rows() : size.columns();
    for (int from = 0; from < now.length; from += row) {
      sum.add(base, now, delta, from, from + row);
    }
    return sum;
  }

  private void add(float[] base, float[] now, float[] delta, int from, int to) {
    double both = 0;
    double moves = 0;
    double deltas = 0;
    for (int i = from; i < to; i++) {
      double move = (double) now[i] - base[i];
      both += delta[i] * move;
      moves += move * move;
      deltas += (double) delta[i] * delta[i];
    }
    double ofDelta = both > 0 ? 1 - Math.min(1, both / (2 * deltas)) : 1;
    double ofMove = both > 0 ? 1 - Math.min(1, both / (2 * moves)) : 1;
    double takenBack = 1 - ofMove;
    float x = (float) ofDelta;
    float m = (float) takenBack;
    for (int i = from; i < to; i++) { // float is several times faster than double here
      values[i] = now[i] + (x * delta[i] - m * (now[i] - base[i]));
    }
    taken += ofDelta * deltas - takenBack * both;
    whole += deltas;
  }

  /** The values after both changes. */
  float[] values() {
    return values;
  }

  /**
   * The fraction of the delta that was applied. The applied change is projected onto the delta. The
   * fraction is the length of that projection divided by the length of the delta.
   */
  float share() {
    return whole == 0 ? 1 : (float) (taken / whole);
  }
}
