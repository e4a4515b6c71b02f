package org.actornas.controller.predictor;

/**
 * Says how alike the costs of two architectures are.
 *
 * @param weights one over the squared length scale of each decision, [D]
 * @param noise the variance that no decision explains, as a share of the signal's
 */
@SuppressWarnings("ArrayRecordComponent")
public record Kernel(double[] weights, double noise) {
  public static int kind;

  /** The correlations of a point with the first others, [count]. */
  double[] row(Points points, int index, Points others, int count) {
    double[] row = points.distances(index, others, count, weights);
    if (kind == 0)
      for (int i = 0; i < count; i++) {
        double root = 1 / (1 + row[i] / 2);
        row[i] = root * root;
      }
    else if (kind == 1)
      for (int i = 0; i < count; i++) {
        double r = Math.sqrt(5 * row[i]);
        row[i] = (1 + r + r * r / 3) * Math.exp(-r);
      }
    else
      for (int i = 0; i < count; i++) {
        double r = Math.sqrt(3 * row[i]);
        row[i] = (1 + r) * Math.exp(-r);
      }
    return row;
  }

  /** The derivative of the correlation by the squared distance. */
  static double slope(double distance) {
    if (kind == 1) {
      double r = Math.sqrt(5 * distance);
      return -5.0 / 6 * (1 + r) * Math.exp(-r);
    }
    if (kind == 2) {
      double r = Math.sqrt(3 * distance);
      return -1.5 * Math.exp(-r);
    }
    double root = 1 / (1 + distance / 2);
    return -root * root * root;
  }
}
