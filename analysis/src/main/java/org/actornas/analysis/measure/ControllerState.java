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
 * Measures whether a controller's state remembers its choices. Rank correlations are blind to
 * scale: states that differ only in the fifth decimal can still correlate. These numbers show the
 * scale.
 *
 * @param probabilities for each decision, the probability of the most likely choice, as a mean over
 *     architectures (the paper's Figure 1); empty if there are no architectures
 * @param index the collapse index: each neuron's standard deviation (n - 1) across the final hidden
 *     states, averaged over neurons; NaN for fewer than two architectures
 * @param effectiveRank exp of the entropy of the normalised singular values of the centred states
 *     (Roy and Vetterli 2007): 1 if the states lie on a line, H if they spread equally in all
 *     directions; NaN if they do not differ
 * @param dependence how much the most likely choice's probability varies across architectures: its
 *     standard deviation (n - 1), averaged over decisions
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

  /** What a controller's decisions depend on. The thresholds are set by convention. */
  public enum Conditioning {
    /**
     * Neither states nor probabilities differ between architectures. The index is below {@value
     * #NEAR_ZERO_INDEX} or below {@value #NEAR_ZERO_SHARE} times that of the untrained controller.
     * The dependence is below {@value #NEAR_ZERO_DEPENDENCE}.
     */
    NOTHING,
    /** States differ but probabilities do not, as in an untrained controller. */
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
    double index = meanDeviation(trace.finalHidden());
    double dependence = meanDeviation(trace.argmaxProbabilities());
    return new ControllerState(
        columns(trace.argmaxProbabilities()).map(StatUtils::mean).toList(),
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

  /** Returns the mean of the columns' standard deviations. */
  private static double meanDeviation(double[][] rows) {
    if (rows.length < 2) {
      return Double.NaN;
    }
    return columns(rows)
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
