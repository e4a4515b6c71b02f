package org.actornas.analysis.gaussian;

import java.util.Arrays;

/**
 * Finds the most probable kernel for some costs, by Rprop (Riedmiller &amp; Braun, 1993) on the
 * logarithms of its values. These have a normal prior.
 */
public final class KernelFit {

  private static final int STEPS = 16;

  // the standard deviations of the priors
  private static final double WEIGHT_SPREAD = 1.2;
  private static final double NOISE_SPREAD = 2.5;

  /** Keeps the covariance positive definite in spite of rounding. */
  private static final double LEAST_LOG_NOISE = -20;

  private KernelFit() {}

  /**
   * Fits a kernel.
   *
   * @param usual the most probable kernel before any cost is known
   */
  public static Kernel of(Kernel usual, Points points, double[] costs) {
    int size = usual.weights().length;
    double[] prior = new double[size + 1];
    Arrays.setAll(prior, i -> StrictMath.log(i == size ? usual.noise() : usual.weights()[i]));
    double[] logs = prior.clone();
    double[] moves = new double[size + 1];

    for (int step = 0; step < STEPS; step++) {
      double[] gradient = new GaussianProcess(kernel(logs), points, costs).gradient();

      for (int i = 0; i <= size; i++) {
        double spread = i == size ? NOISE_SPREAD : WEIGHT_SPREAD;
        double slope = gradient[i] - (logs[i] - prior[i]) / (spread * spread);
        double length = step == 0 ? 0.5 : Math.abs(moves[i]) * (slope * moves[i] > 0 ? 1.2 : 0.5);
        moves[i] = Math.copySign(length, slope);
        logs[i] += moves[i];
      }
      logs[size] = Math.max(logs[size], LEAST_LOG_NOISE);
    }
    return kernel(logs);
  }

  private static Kernel kernel(double[] logs) {
    return new Kernel(
        Arrays.stream(logs, 0, logs.length - 1).map(StrictMath::exp).toArray(),
        StrictMath.exp(logs[logs.length - 1]));
  }
}
