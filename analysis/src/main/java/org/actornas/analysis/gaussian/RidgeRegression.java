package org.actornas.analysis.gaussian;

import java.util.Arrays;

/** Kernel ridge regression of any targets at the same points. */
public final class RidgeRegression {
  private final Cholesky factor;

  /** The diagonal of the inverse matrix. */
  private final double[] precisions;

  /**
   * @param kernel the inner products of the points. Only the upper triangle is read
   */
  public RidgeRegression(double[][] kernel, double penalty) {
    double[][] matrix = Arrays.stream(kernel).map(double[]::clone).toArray(double[][]::new);
    for (int i = 0; i < matrix.length; i++) {
      matrix[i][i] += penalty;
    }
    factor = new Cholesky(matrix);
    precisions = new double[matrix.length];
    for (double[] row : factor.inverse()) {
      for (int i = 0; i < row.length; i++) {
        precisions[i] += row[i] * row[i];
      }
    }
  }

  /** Returns the weight of each point's inner product in a prediction. */
  public double[] weights(double[] targets) {
    return factor.unwound(factor.whitened(targets));
  }

  /** Returns a point's target minus the prediction from all other points. */
  public double leaveOneOutError(double[] weights, int point) {
    return weights[point] / precisions[point];
  }
}
