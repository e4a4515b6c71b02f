package org.actornas.controller.predictor;

/**
 * Architectures as {@link Coordinates}. A difference counts as at most 1, so all choices without an
 * order are equally far apart.
 *
 * @param columns D coordinates of n architectures, [D, n]
 */
@SuppressWarnings("ArrayRecordComponent")
public record Points(double[][] columns) {

  public int size() {
    return columns[0].length;
  }

  /** The weighted, squared distances from one of these points to the first others, [count]. */
  double[] distances(int index, Points others, int count, double[] weights) {
    double[] sums = new double[count];
    for (int step = 0; step < columns.length; step++) {
      double own = columns[step][index];
      double weight = weights[step];
      double[] column = others.columns[step];
      for (int i = 0; i < count; i++) {
        sums[i] += weight * Math.min(1.0, (column[i] - own) * (column[i] - own));
      }
    }
    return sums;
  }
}
