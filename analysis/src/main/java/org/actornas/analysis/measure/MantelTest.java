package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.hipparchus.stat.ranking.NaNStrategy;
import org.hipparchus.stat.ranking.NaturalRanking;
import org.hipparchus.stat.ranking.TiesStrategy;
import org.hipparchus.util.MathArrays;

/**
 * Spearman's rank correlation of two symmetric matrices, with the p-value of Mantel's permutation
 * test.
 *
 * <p>The pairs of n architectures are not independent, because each architecture is in n - 1 of
 * them. The usual p-value for the 4,950 pairs of 100 architectures would be far too small. Mantel
 * (1967) instead applies random permutations to one matrix, reordering rows and columns together:
 *
 * <pre>p = (1 + #{|rho of a permutation| &gt;= |rho|}) / (1 + permutations)</pre>
 *
 * <p>The test is reproducible, because each permutation depends only on the seed and on its own
 * index.
 */
final class MantelTest {
  /** The tolerance for rounding errors caused by the order of summation. */
  private static final double ROUNDING = 1e-12;

  private final MeasureSettings settings;

  MantelTest(MeasureSettings settings) {
    this.settings = settings;
  }

  /** Correlates two matrices of the same size. Neither may be constant. */
  Correlation correlate(PairMatrix a, PairMatrix b) {
    double[][] first = new PairMatrix(a.size(), standardRanks(a)).square();
    double[] second = standardRanks(b);
    double rho = product(first, second, MathArrays.natural(a.size()));
    int asExtreme = 0;
    for (int k = 0; k < settings.permutations(); k++) {
      if (Math.abs(product(first, second, permutation(a.size(), k))) >= Math.abs(rho) - ROUNDING) {
        asExtreme++;
      }
    }
    double p = (1.0 + asExtreme) / (1.0 + settings.permutations());
    return Correlation.of(Math.max(-1, Math.min(1, rho)), p, second.length);
  }

  /** Returns ranks normalized to mean 0 and sum of squares 1. Ties share their mean rank. */
  private static double[] standardRanks(PairMatrix matrix) {
    double[] ranks =
        new NaturalRanking(NaNStrategy.FAILED, TiesStrategy.AVERAGE).rank(matrix.values());
    double mean = (ranks.length + 1) / 2.0;
    double norm = Math.sqrt(Arrays.stream(ranks).map(rank -> (rank - mean) * (rank - mean)).sum());
    return Arrays.stream(ranks).map(rank -> (rank - mean) / norm).toArray();
  }

  private static double product(double[][] first, double[] second, int[] order) {
    double sum = 0;
    int pair = 0;
    for (int i = 0; i < order.length; i++) {
      double[] row = first[order[i]];
      for (int j = i + 1; j < order.length; j++) {
        sum += row[order[j]] * second[pair++];
      }
    }
    return sum;
  }

  private int[] permutation(int size, int counter) {
    RandomGenerator random = new CounterRandom(settings.seed()).at(Purpose.PERMUTATION, counter);
    int[] order = MathArrays.natural(size);
    for (int i = size - 1; i > 0; i--) {
      int j = random.nextInt(i + 1);
      int swapped = order[i];
      order[i] = order[j];
      order[j] = swapped;
    }
    return order;
  }
}
