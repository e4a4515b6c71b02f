package org.actornas.analysis.measure;

import java.util.Arrays;
import java.util.Optional;
import org.actornas.analysis.evidence.SearchTerms;
import org.hipparchus.stat.StatUtils;

/**
 * A summary of the values of several architectures.
 *
 * @param n the number of finite values, at least 1
 * @param notFinite the number of non-finite values; only {@code medianOfAll} includes them
 * @param medianOfAll the median of all values, with non-finite ones ranked last
 */
public record Distribution(
    int n, int notFinite, double mean, double min, double median, double max, double medianOfAll) {

  /**
   * The number of values, such as {@code 28}, or {@code 28 + 2 infinite} if some are not finite.
   */
  public String count() {
    return notFinite == 0 ? Integer.toString(n) : "%s + %s infinite".formatted(n, notFinite);
  }

  /** The best of the finite values. */
  public double best(SearchTerms terms) {
    return terms.cost(min) <= terms.cost(max) ? min : max;
  }

  /** Summarises values; empty if none of them is finite. */
  static Optional<Distribution> of(SearchTerms terms, double... values) {
    double[] finite = Arrays.stream(values).filter(Double::isFinite).toArray();
    if (finite.length == 0) {
      return Optional.empty();
    }
    return Optional.of(
        new Distribution(
            finite.length,
            values.length - finite.length,
            StatUtils.mean(finite),
            StatUtils.min(finite),
            RankTests.median(finite),
            StatUtils.max(finite),
            terms.objective().cost(RankTests.median(terms.costs(values)))));
  }
}
