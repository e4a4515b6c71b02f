package org.actornas.analysis.gaussian;

/**
 * Says how alike the costs of two architectures are: the Matérn 5/2 function of their distance.
 *
 * @param weights one over the squared length scale of each coordinate, [D]
 * @param noise the variance that no decision explains, as a share of the signal's
 */
@SuppressWarnings("ArrayRecordComponent")
public record Kernel(double[] weights, double noise) {

  /** The correlations of a point with the first others, [count]. */
  double[] row(Points points, int index, Points others, int count) {
    double[] row = points.distances(index, others, count, weights);
    for (int i = 0; i < count; i++) {
      double r = Math.sqrt(5 * row[i]);
      row[i] = (1 + r + r * r / 3) * StrictMath.exp(-r);
    }
    return row;
  }

  /** The derivative of the correlation by the squared distance. */
  static double slope(double distance) {
    double r = Math.sqrt(5 * distance);
    return -5.0 / 6 * (1 + r) * StrictMath.exp(-r);
  }
}
