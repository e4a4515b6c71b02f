package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.Comparator;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.SearchTerms;
import org.hipparchus.distribution.continuous.NormalDistribution;
import org.hipparchus.stat.correlation.KendallsCorrelation;

/**
 * Rank-based statistical tests, which are robust to the long tail of bad results. NaN counts as
 * infinite, so it ranks last.
 */
final class RankTests {
  /** The largest sample size for which the p-value of Kendall's tau is computed exactly. */
  private static final int EXACT_TAU = 50;

  private RankTests() {}

  /**
   * Kendall's tau-b between two lists of values for the same architectures. The two-sided p is
   * exact for up to {@value #EXACT_TAU} of them without ties. Otherwise it uses the normal
   * approximation with a correction for ties (Kendall 1970).
   */
  static Correlation kendall(SearchTerms terms, double[] x, double[] y) {
    int n = x.length;
    if (n < 3) {
      return Correlation.undefined(
          n, terms.say(n == 0 ? "no {noun} was retrained" : "fewer than three {nouns}"));
    }
    double[] first = terms.costs(x);
    double[] second = terms.costs(y);
    if (isConstant(first) || isConstant(second)) {
      return Correlation.undefined(n, terms.say("all {nouns} have the same {objective}"));
    }
    int s = 0; // concordant minus discordant pairs
    for (int i = 0; i < n; i++) {
      for (int j = 0; j < i; j++) {
        s +=
            Integer.signum(Double.compare(first[i], first[j]))
                * Integer.signum(Double.compare(second[i], second[j]));
      }
    }
    boolean ties = hasTies(first) || hasTies(second);
    double p = !ties && n <= EXACT_TAU ? exactS(Math.abs(s), n) : normalS(s, first, second);
    return Correlation.of(new KendallsCorrelation().correlation(first, second), p, n);
  }

  /**
   * Returns the exact two-sided p-value, P(|S| &gt;= s). Kendall's S is the number of concordant
   * pairs minus the number of discordant pairs. A permutation with d inversions has S = pairs - 2
   * d.
   */
  private static double exactS(int s, int n) {
    int pairs = n * (n - 1) / 2;
    double[] shares = new double[pairs + 1]; // fraction of permutations, by inversion count
    shares[0] = 1;
    for (int k = 2; k <= n; k++) { // inserting the k-th value adds 0 to k-1 inversions
      double[] next = new double[pairs + 1];
      for (int d = 0; d <= k * (k - 1) / 2; d++) {
        for (int before = 0; before < k && before <= d; before++) {
          next[d] += shares[d - before] / k;
        }
      }
      shares = next;
    }
    int most = (pairs - s) / 2;
    return Math.min(1, 2 * Arrays.stream(shares, 0, most + 1).sum());
  }

  private static double normalS(double s, double[] x, double[] y) {
    double n = x.length;
    double v0 = n * (n - 1) * (2 * n + 5);
    double vx = tieTerm(x, t -> t * (t - 1) * (2 * t + 5));
    double vy = tieTerm(y, t -> t * (t - 1) * (2 * t + 5));
    double v1 = tieTerm(x, t -> t * (t - 1)) * tieTerm(y, t -> t * (t - 1)) / (2 * n * (n - 1));
    double v2 =
        tieTerm(x, t -> t * (t - 1) * (t - 2))
            * tieTerm(y, t -> t * (t - 1) * (t - 2))
            / (9 * n * (n - 1) * (n - 2));
    double z = s / Math.sqrt((v0 - vx - vy) / 18 + v1 + v2);
    return Math.min(1, 2 * new NormalDistribution().cumulativeProbability(-Math.abs(z)));
  }

  /**
   * The Wilcoxon signed-rank test of paired values. Pairs without a difference are left out.
   *
   * @param pValue the two-sided p-value, which is exact even with ties. It is NaN if all
   *     differences are zero
   * @param effect the effect size (the matched-pairs rank-biserial correlation). It is 1 if all
   *     differences are positive, and -1 if all are negative
   */
  record Wilcoxon(double pValue, double effect) {}

  static Wilcoxon wilcoxon(double[] differences) {
    double[] known = Arrays.stream(differences).filter(d -> d != 0).toArray();
    if (known.length == 0) {
      return new Wilcoxon(Double.NaN, 0);
    }
    double[] sizes = Arrays.stream(known).map(Math::abs).toArray();
    int positive = 0; // ranks are doubled, so that tied ranks are integers
    int total = known.length * (known.length + 1);
    double[] shares = new double[total + 1]; // null distribution of the positive rank sum
    shares[0] = 1;
    for (double difference : known) {
      int rank = 1;
      for (double size : sizes) {
        rank += size < Math.abs(difference) ? 2 : size == Math.abs(difference) ? 1 : 0;
      }
      positive += difference > 0 ? rank : 0;
      for (int sum = total; sum >= 0; sum--) {
        shares[sum] = (shares[sum] + (sum >= rank ? shares[sum - rank] : 0)) / 2;
      }
    }
    int smaller = Math.min(positive, total - positive);
    return new Wilcoxon(
        Math.min(1, 2 * Arrays.stream(shares, 0, smaller + 1).sum()), 2.0 * positive / total - 1);
  }

  /**
   * Corrects p-values for multiple comparisons (Holm, 1979). NaN values are skipped and returned
   * unchanged.
   */
  static double[] holm(double[] pValues) {
    double[] corrected = pValues.clone();
    int[] ascending =
        IntStream.range(0, pValues.length)
            .filter(i -> !Double.isNaN(pValues[i]))
            .boxed()
            .sorted(Comparator.comparingDouble(i -> pValues[i]))
            .mapToInt(Integer::intValue)
            .toArray();
    double largest = 0;
    for (int i = 0; i < ascending.length; i++) {
      largest = Math.max(largest, (ascending.length - i) * pValues[ascending[i]]);
      corrected[ascending[i]] = Math.min(1, largest);
    }
    return corrected;
  }

  /** The median. There must be at least one value. */
  static double median(double[] values) {
    double[] sorted = numbers(values);
    Arrays.sort(sorted);
    int half = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
  }

  private static double[] numbers(double[] values) {
    return Arrays.stream(values)
        .map(value -> Double.isNaN(value) ? Double.POSITIVE_INFINITY : value)
        .toArray();
  }

  private static boolean isConstant(double[] values) {
    return Arrays.stream(values).allMatch(value -> value == values[0]);
  }

  private static boolean hasTies(double[] values) {
    return Arrays.stream(values).distinct().count() < values.length;
  }

  /** Applies {@code ofGroup} to the size of each group of tied values and sums the results. */
  private static double tieTerm(double[] values, DoubleUnaryOperator ofGroup) {
    return Arrays.stream(values)
        .distinct()
        .map(value -> Arrays.stream(values).filter(other -> other == value).count())
        .map(ofGroup)
        .sum();
  }
}
