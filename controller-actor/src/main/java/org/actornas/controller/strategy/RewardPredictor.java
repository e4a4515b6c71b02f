package org.actornas.controller.strategy;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.hipparchus.distribution.continuous.NormalDistribution;
import org.hipparchus.linear.CholeskyDecomposition;
import org.hipparchus.linear.DecompositionSolver;
import org.hipparchus.linear.MatrixUtils;
import org.hipparchus.linear.RealMatrix;
import org.hipparchus.linear.RealVector;

/**
 * Predicts rewards of architectures by Gaussian process regression (Rasmussen &amp; Williams, 2006,
 * algorithm 2.1). The covariance of two architectures is {@code exp(-d / l)}, where d is the
 * fraction of decisions that differ. The length scale l is chosen by maximum likelihood from {@link
 * #LENGTHS}.
 *
 * <p>Each reward is replaced by its normal score: the standard normal quantile that corresponds to
 * its rank. The scale of the rewards and outliers therefore do not matter.
 */
final class RewardPredictor {
  private static final double[] LENGTHS = {0.1, 0.25, 0.6, 1.5};
  private static final double NOISE = 0.1;
  private static final NormalDistribution NORMAL = new NormalDistribution();

  private final List<Architecture> known;
  private final double best;
  private final double length;
  private final DecompositionSolver covariance; // the matrix K for n results, [n, n]
  private final RealVector weights; // K^-1 times the normal scores, [n]
  private final double logLikelihood;

  /**
   * A predicted reward, as a normal score.
   *
   * @param best the best of the known rewards
   */
  record Prediction(double mean, double deviation, double best) {
    /** The expectation of {@code max(0, reward - best)}. */
    double expectedImprovement() {
      double z = (mean - best) / deviation;
      return deviation * (z * NORMAL.cumulativeProbability(z) + NORMAL.density(z));
    }
  }

  private RewardPredictor(List<Architecture> known, double[] scores, double length) {
    this.known = known;
    this.best = Arrays.stream(scores).max().orElseThrow();
    this.length = length;
    int n = known.size();
    RealMatrix matrix = MatrixUtils.createRealMatrix(n, n);
    for (int row = 0; row < n; row++) {
      matrix.setRow(row, covariances(known.get(row)));
      matrix.addToEntry(row, row, NOISE);
    }
    CholeskyDecomposition cholesky = new CholeskyDecomposition(matrix);
    this.covariance = cholesky.getSolver();
    RealVector targets = MatrixUtils.createRealVector(scores);
    this.weights = covariance.solve(targets);
    double logDeterminant = 0;
    for (int row = 0; row < n; row++) {
      logDeterminant += 2 * Math.log(cholesky.getL().getEntry(row, row));
    }
    this.logLikelihood = -(targets.dotProduct(weights) + logDeterminant) / 2;
  }

  /** Fits a predictor to one or more results. */
  static RewardPredictor of(List<Member> results) {
    List<Architecture> known = results.stream().map(Member::architecture).toList();
    double[] scores = normalScores(results);
    return Arrays.stream(LENGTHS)
        .mapToObj(length -> new RewardPredictor(known, scores, length))
        .max(Comparator.comparingDouble(predictor -> predictor.logLikelihood))
        .orElseThrow();
  }

  /**
   * Replaces rewards with standard normal scores based on their ranks. Equal rewards have equal
   * scores.
   */
  static double[] normalScores(List<Member> results) {
    return results.stream()
        .mapToDouble(
            result -> {
              double rank = 0;
              for (Member other : results) {
                rank += (1 + Integer.signum(Member.WORST_FIRST.compare(result, other))) / 2.0;
              }
              return NORMAL.inverseCumulativeProbability(rank / results.size());
            })
        .toArray();
  }

  private double[] covariances(Architecture architecture) {
    return known.stream()
        .mapToDouble(
            other -> StrictMath.exp(-architecture.distance(other) / (length * architecture.size())))
        .toArray();
  }

  Prediction predict(Architecture architecture) {
    RealVector covariances = MatrixUtils.createRealVector(covariances(architecture));
    double explained = covariances.dotProduct(covariance.solve(covariances));
    return new Prediction(
        covariances.dotProduct(weights), Math.sqrt(Math.max(1 - explained, 1e-12)), best);
  }
}
