package org.actornas.analysis.gaussian;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.hipparchus.stat.StatUtils;
import org.hipparchus.util.MathArrays;

/**
 * Predicts a cost from known ones (Rasmussen &amp; Williams, 2006, algorithm 2.1). The constant
 * mean and the variance are the likeliest ones for the kernel.
 */
public final class GaussianProcess {

  private final Kernel kernel;
  private final Points points;
  private final Cholesky factor;
  private final double mean;
  private final double variance;

  /** L^-1 (costs - mean), [n]. */
  private final double[] residuals;

  /** A normal distribution for each of some points. */
  @SuppressWarnings("ArrayRecordComponent")
  public record Prediction(double[] means, double[] deviations) {}

  /**
   * @param points the known points, then the running ones. A running point is assumed to get its
   *     predicted cost, which leaves the means unchanged and makes its surroundings certain
   * @param costs the costs of the known points
   */
  public GaussianProcess(Kernel kernel, Points points, double[] costs) {
    this.kernel = kernel;
    this.points = points;
    double[][] covariance = new double[points.size()][points.size()];
    for (int i = 0; i < covariance.length; i++) {
      double[] row = kernel.row(points, i, points, i);
      for (int j = 0; j < i; j++) {
        covariance[j][i] = row[j];
      }
      covariance[i][i] = 1 + kernel.noise();
    }
    this.factor = new Cholesky(covariance);
    double[] ones = new double[points.size()];
    Arrays.fill(ones, 1);
    ones = Arrays.copyOf(factor.whitened(ones), costs.length);
    this.residuals =
        Arrays.copyOf(factor.whitened(Arrays.copyOf(costs, points.size())), costs.length);
    this.mean = MathArrays.linearCombination(ones, residuals) / StatUtils.sumSq(ones);
    Cholesky.add(residuals, -mean, ones, 0, costs.length);
    // as if there were one more residual of 1, so that equal costs leave some doubt
    this.variance = (StatUtils.sumSq(residuals) + 1) / (costs.length + 1);
  }

  public Prediction predict(Points others) {
    double[][] rows = new double[points.size()][];
    Arrays.setAll(rows, i -> kernel.row(points, i, others, others.size()));
    factor.whiten(rows);
    double[] means = new double[others.size()];
    Arrays.fill(means, mean);
    for (int i = 0; i < residuals.length; i++) {
      Cholesky.add(means, residuals[i], rows[i], 0, means.length);
    }
    double[] explained = new double[others.size()];
    for (double[] row : rows) {
      for (int j = 0; j < row.length; j++) {
        explained[j] += row[j] * row[j];
      }
    }

    return new Prediction(
        means,
        Arrays.stream(explained)
            .map(share -> Math.sqrt(variance * Math.max(1e-12, 1 - share)))
            .toArray());
  }

  /** Predicts only the means, which takes much less time. */
  public double[] means(Points others) {
    double[] alpha = factor.unwound(residuals);
    double[] means = new double[others.size()];
    Arrays.fill(means, mean);
    for (int i = 0; i < alpha.length; i++) {
      Cholesky.add(means, alpha[i], kernel.row(points, i, others, means.length), 0, means.length);
    }
    return means;
  }

  /**
   * How many standard deviations each cost is above what the other costs predict (equation 5.12).
   * There must be no running points.
   */
  public double[] surprises() {
    double[] precisions = new double[residuals.length];
    for (double[] row : factor.inverse()) {
      for (int i = 0; i < row.length; i++) {
        precisions[i] += row[i] * row[i];
      }
    }
    double[] alpha = factor.unwound(residuals);
    return IntStream.range(0, alpha.length)
        .mapToDouble(i -> alpha[i] / Math.sqrt(variance * precisions[i]))
        .toArray();
  }

  /** The log likelihood of the costs, up to a constant. There must be no running points. */
  public double logLikelihood() {
    return -(residuals.length + 1) * StrictMath.log(variance) / 2 - factor.logDeterminant();
  }

  /**
   * The gradient of the log likelihood (equation 5.9) by the logarithm of each weight and of the
   * noise, [D + 1]. There must be no running points.
   */
  double[] gradient() {
    int n = points.size();
    double[][] inverse = factor.inverse();
    double[] alpha = new double[n];
    for (int k = 0; k < n; k++) {
      Cholesky.add(alpha, residuals[k], inverse[k], 0, k + 1);
    }
    double[] weights = kernel.weights();
    double[] gradient = new double[weights.length + 1];
    for (int i = 0; i < n; i++) {
      double[] row = new double[i + 1]; // of alpha alpha^T / variance - K^-1
      Cholesky.add(row, alpha[i] / variance, alpha, 0, i + 1);
      for (int k = i; k < n; k++) {
        Cholesky.add(row, -inverse[k][i], inverse[k], 0, i + 1);
      }
      gradient[weights.length] += row[i] * kernel.noise() / 2;
      double[] distances = points.distances(i, points, i, weights);
      for (int j = 0; j < i; j++) {
        row[j] *= Kernel.slope(distances[j]);
      }
      for (int step = 0; step < weights.length; step++) {
        double[] x = points.columns()[step];
        double sum = 0;
        for (int j = 0; j < i; j++) {
          sum += row[j] * Math.min(1.0, (x[i] - x[j]) * (x[i] - x[j]));
        }
        gradient[step] += weights[step] * sum;
      }
    }
    return gradient;
  }
}
