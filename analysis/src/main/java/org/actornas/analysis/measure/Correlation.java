package org.actornas.analysis.measure;

import java.util.Optional;

/**
 * A rank correlation: Spearman's rho or Kendall's tau-b.
 *
 * @param coefficient a value from -1 to 1, or NaN if undefined
 * @param pValue the two-sided p-value, or NaN if undefined
 * @param n the number of pairs of values
 * @param undefined the reason why there is no coefficient; empty if there is one
 */
public record Correlation(double coefficient, double pValue, int n, Optional<String> undefined) {

  static Correlation of(double coefficient, double pValue, int n) {
    return new Correlation(coefficient, pValue, n, Optional.empty());
  }

  static Correlation undefined(int n, String reason) {
    return new Correlation(Double.NaN, Double.NaN, n, Optional.of(reason));
  }
}
