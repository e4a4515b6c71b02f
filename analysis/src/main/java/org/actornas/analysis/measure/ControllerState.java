package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ControllerTrace;
import org.hipparchus.linear.MatrixUtils;
import org.hipparchus.linear.SingularValueDecomposition;
import org.hipparchus.stat.StatUtils;

/**
 * Measures whether a controller's state remembers its choices. If it does, different architectures
 * lead to clearly different hidden states. This record measures the size of those differences. A
 * rank correlation cannot do so, because it can be high even if the states differ only in the fifth
 * decimal.
 *
 * @param probabilities the controller's confidence in each decision (the paper's Figure 1). Each
 *     value is the probability of the most likely choice, averaged over the architectures in which
 *     the decision is active. The list is empty if there are no architectures
 * @param index the collapse index, which measures how much the final hidden state varies between
 *     architectures. It is the mean of the neurons' sample standard deviations. It is NaN if there
 *     are fewer than two architectures
 * @param effectiveRank the effective number of directions in which the states vary, from 1 to the
 *     hidden size. To compute it, the states are centred and their singular values are normalised.
 *     The rank is the exponential of the entropy of these values (Roy and Vetterli 2007). It is NaN
 *     if all states are equal
 * @param dependence how much the probability of the most likely choice varies between
 *     architectures. The sample standard deviation is computed for each decision, and the results
 *     are averaged
 */
public record ControllerState(
    List<Double> probabilities,
    double index,
    double effectiveRank,
    double dependence,
    Conditioning conditioning) {
  /**
   * A collapse index below this value counts as zero. For comparison: the outputs of an LSTM are
   * between -1 and 1.
   */
  private static final double NEAR_ZERO_INDEX = 1e-3;

  private static final double NEAR_ZERO_SHARE = 0.1;
  private static final double NEAR_ZERO_DEPENDENCE = 1e-3;

  /** What a controller's decisions depend on. The thresholds are rules of thumb. */
  public enum Conditioning {
    /**
     * Neither states nor probabilities differ between architectures. The collapse index is below
     * {@value #NEAR_ZERO_INDEX} or below {@value #NEAR_ZERO_SHARE} times the untrained controller's
     * index. In addition, {@code dependence} is below {@value #NEAR_ZERO_DEPENDENCE}.
     */
    NOTHING,
    /**
     * The hidden states differ between architectures but the probabilities do not, as in an
     * untrained controller.
     */
    STATE_ONLY,
    /** Probabilities depend on the earlier choices. */
    EARLIER_CHOICES,
    /** There are too few architectures, or a number is not finite. */
    UNKNOWN
  }

  /** Measures a controller before its training. */
  public static ControllerState untrained(ControllerTrace trace) {
    return of(trace, NEAR_ZERO_INDEX);
  }

  /** Measures a controller after its training. */
  public static ControllerState trained(ControllerTrace trace, ControllerState untrained) {
    double relative = Double.isNaN(untrained.index) ? 0 : NEAR_ZERO_SHARE * untrained.index;
    return of(trace, Math.max(NEAR_ZERO_INDEX, relative));
  }

  private static ControllerState of(ControllerTrace trace, double nearZeroIndex) {
    List<double[]> active =
        columns(trace.argmaxProbabilities())
            .map(column -> Arrays.stream(column).filter(p -> !Double.isNaN(p)).toArray())
            .toList();
    double index = meanDeviation(columns(trace.finalHidden()));
    double dependence = meanDeviation(active.stream());
    return new ControllerState(
        active.stream().map(StatUtils::mean).toList(),
        index,
        effectiveRank(trace.finalHidden()),
        dependence,
        conditioning(index, dependence, nearZeroIndex));
  }

  private static Conditioning conditioning(double index, double dependence, double nearZeroIndex) {
    if (Double.isNaN(index) || Double.isNaN(dependence)) {
      return Conditioning.UNKNOWN;
    }
    if (dependence >= NEAR_ZERO_DEPENDENCE) {
      return Conditioning.EARLIER_CHOICES;
    }
    return index < nearZeroIndex ? Conditioning.NOTHING : Conditioning.STATE_ONLY;
  }

  /** Returns the mean standard deviation of the columns that have several values. */
  private static double meanDeviation(Stream<double[]> columns) {
    return columns
        .filter(column -> column.length > 1)
        .mapToDouble(column -> Math.sqrt(StatUtils.variance(column)))
        .average()
        .orElse(Double.NaN);
  }

  static double effectiveRank(double[][] rows) {
    boolean isFinite =
        Arrays.stream(rows).flatMapToDouble(Arrays::stream).allMatch(Double::isFinite);
    if (rows.length < 2 || rows[0].length == 0 || !isFinite) {
      return Double.NaN;
    }
    double[] means = columns(rows).mapToDouble(StatUtils::mean).toArray();
    double[][] centred =
        Arrays.stream(rows)
            .map(
                row -> IntStream.range(0, row.length).mapToDouble(i -> row[i] - means[i]).toArray())
            .toArray(double[][]::new);
    double[] singularValues =
        new SingularValueDecomposition(MatrixUtils.createRealMatrix(centred)).getSingularValues();
    double sum = DoubleStream.of(singularValues).sum();
    if (sum == 0) {
      return Double.NaN;
    }
    double entropy =
        DoubleStream.of(singularValues)
            .map(value -> value / sum)
            .filter(share -> share > 0)
            .map(share -> -share * Math.log(share))
            .sum();
    return Math.exp(entropy);
  }

  private static Stream<double[]> columns(double[][] rows) {
    int width = rows.length == 0 ? 0 : rows[0].length;
    return IntStream.range(0, width)
        .mapToObj(i -> Arrays.stream(rows).mapToDouble(row -> row[i]).toArray());
  }
}
