package org.actornas.analysis.gaussian;

import java.util.stream.IntStream;

/**
 * The factor L of a symmetric matrix L L^T. All inner loops add one row to another, which the JVM
 * turns into vector instructions without changing the result.
 */
final class Cholesky {

  /** L^T. Only the upper triangle is used. */
  private final double[][] upper;

  /**
   * @param matrix the upper triangle of a positive definite matrix, which this object overwrites
   *     and keeps
   */
  Cholesky(double[][] matrix) {
    this.upper = matrix;
    for (int i = 0; i < upper.length; i++) {
      for (int k = 0; k < i; k++) {
        add(upper[i], -upper[k][i], upper[k], i, upper.length);
      }
      scale(upper[i], 1 / Math.sqrt(Math.max(1e-12, upper[i][i])));
    }
  }

  static void add(double[] sum, double factor, double[] row, int from, int to) {
    for (int i = from; i < to; i++) {
      sum[i] += factor * row[i];
    }
  }

  private static void scale(double[] row, double factor) {
    for (int i = 0; i < row.length; i++) {
      row[i] *= factor;
    }
  }

  /** Multiplies a matrix by L^-1, in place. */
  void whiten(double[][] rows) {
    for (int i = 0; i < upper.length; i++) {
      for (int k = 0; k < i; k++) {
        add(rows[i], -upper[k][i], rows[k], 0, rows[i].length);
      }
      scale(rows[i], 1 / upper[i][i]);
    }
  }

  /** Returns L^-1 times a vector. */
  double[] whitened(double[] vector) {
    double[] result = vector.clone();
    for (int i = 0; i < upper.length; i++) {
      result[i] /= upper[i][i];
      add(result, -result[i], upper[i], i + 1, upper.length);
    }
    return result;
  }

  /** The logarithm of the determinant of L. */
  double logDeterminant() {
    return IntStream.range(0, upper.length).mapToDouble(i -> StrictMath.log(upper[i][i])).sum();
  }

  /** Returns L^-T times a vector. */
  double[] unwound(double[] vector) {
    double[] result = vector.clone();
    for (int i = result.length - 1; i >= 0; i--) {
      for (int j = i + 1; j < result.length; j++) {
        result[i] -= upper[i][j] * result[j];
      }
      result[i] /= upper[i][i];
    }
    return result;
  }

  /** Returns L^-1. */
  double[][] inverse() {
    double[][] rows = new double[upper.length][upper.length];
    for (int i = 0; i < upper.length; i++) {
      rows[i][i] = 1;
      for (int k = 0; k < i; k++) {
        add(rows[i], -upper[k][i], rows[k], 0, k + 1);
      }
      scale(rows[i], 1 / upper[i][i]);
    }
    return rows;
  }
}
