package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.measure.RankTests.MannWhitney;
import org.junit.jupiter.api.Test;

/** The expected p-values are from SciPy. */
class RankTestsTest {
  @Test
  void a_small_mann_whitney_test_is_exact() {
    MannWhitney test =
        RankTests.mannWhitney(new double[] {1, 2, 3, 7.5}, new double[] {4, 5, 6, 7, 8});

    assertThat(test.cliffsDelta()).isCloseTo(0.6, within(1e-12));
    assertThat(test.pValue()).isCloseTo(0.19047619047619047, within(1e-12));
  }

  @Test
  void two_sets_of_which_neither_is_lower_have_a_p_of_1() {
    assertThat(RankTests.mannWhitney(new double[] {1, 4, 5, 8}, new double[] {2, 3, 6, 7}))
        .isEqualTo(new RankTests.MannWhitney(1, 0));
  }

  @Test
  void ties_count_half_and_narrow_the_normal_approximation() {
    MannWhitney test =
        RankTests.mannWhitney(new double[] {1, 2, 2, 3, 9}, new double[] {2, 4, 5, 5, 7, 8});

    assertThat(test.cliffsDelta()).isCloseTo(14.0 / 30, within(1e-12));
    assertThat(test.pValue()).isCloseTo(0.22996380068573008, within(1e-9));
  }

  @Test
  void a_large_mann_whitney_test_uses_the_normal_approximation() {
    MannWhitney test =
        RankTests.mannWhitney(
            IntStream.range(0, 30).mapToDouble(i -> 2.0 * i).toArray(),
            IntStream.range(0, 30).mapToDouble(i -> 2.2 * i + 5).toArray());

    assertThat(test.cliffsDelta()).isCloseTo(208.0 / 900, within(1e-12));
    assertThat(test.pValue()).isCloseTo(0.1259596720488055, within(1e-9));
  }

  @Test
  void swapping_the_sides_reverses_the_effect() {
    double[] low = {1, 2, 3};
    double[] high = {4, 5, 6, 7};

    assertThat(RankTests.mannWhitney(low, high).cliffsDelta()).isEqualTo(1);
    assertThat(RankTests.mannWhitney(high, low).cliffsDelta()).isEqualTo(-1);
    assertThat(RankTests.mannWhitney(low, high).pValue())
        .isCloseTo(RankTests.mannWhitney(high, low).pValue(), within(1e-12));
    assertThat(RankTests.mannWhitney(low, low).cliffsDelta()).isZero();
  }

  @Test
  void nan_ranks_like_an_infinite_perplexity() {
    double[] broken = {1, Double.NaN};
    double[] infinite = {1, Double.POSITIVE_INFINITY};
    double[] other = {2, 3};

    assertThat(RankTests.mannWhitney(broken, other))
        .isEqualTo(RankTests.mannWhitney(infinite, other));
    assertThat(RankTests.mannWhitney(broken, other).cliffsDelta()).isZero();
  }

  @Test
  void equal_values_have_a_p_of_1() {
    double[] ones = {1, 1, 1};

    assertThat(RankTests.mannWhitney(ones, ones).pValue()).isEqualTo(1);
  }

  @Test
  void kendalls_tau_without_ties_has_an_exact_p() {
    Correlation ranking =
        RankTests.kendall(
            MadeUpRun.TERMS, new double[] {1, 2, 3, 4, 5, 6}, new double[] {2, 1, 4, 3, 6, 5});

    assertThat(ranking.coefficient()).isCloseTo(0.6, within(1e-12));
    assertThat(ranking.pValue()).isCloseTo(0.1361111111111111, within(1e-12));
    double[] four = {1, 2, 3, 4};
    assertThat(RankTests.kendall(MadeUpRun.TERMS, four, four).pValue())
        .isCloseTo(2.0 / 24, within(1e-12));
  }

  @Test
  void kendalls_tau_b_with_ties_uses_the_normal_approximation() {
    Correlation ranking =
        RankTests.kendall(
            MadeUpRun.TERMS,
            new double[] {1, 2, 2, 4, 5, 6, 7},
            new double[] {2, 1, 4, 4, 3, 6, 5});

    assertThat(ranking.coefficient()).isCloseTo(0.55, within(1e-12));
    assertThat(ranking.pValue()).isCloseTo(0.09108705741631495, within(1e-9));
  }

  @Test
  void too_few_or_equal_cells_have_no_tau() {
    double[] none = {};
    double[] ones = {1, 1, 1};
    double[] three = {1, 2, 3};

    assertThat(RankTests.kendall(MadeUpRun.TERMS, none, none).undefined())
        .contains("no cell was retrained");
    assertThat(RankTests.kendall(MadeUpRun.TERMS, ones, three).undefined())
        .contains("all cells have the same perplexity");
    assertThat(RankTests.kendall(MadeUpRun.TERMS, ones, three).coefficient()).isNaN();
  }

  @Test
  void the_sign_test_assumes_a_fair_coin() {
    assertThat(RankTests.signTest(3, 3)).isCloseTo(0.25, within(1e-12));
    assertThat(RankTests.signTest(6, 0)).isCloseTo(0.03125, within(1e-12));
    assertThat(RankTests.signTest(3, 2)).isCloseTo(1, within(1e-12));
    assertThat(RankTests.signTest(0, 0)).isNaN();
  }

  @Test
  void the_wilcoxon_test_is_exact() {
    // P(W+ = 15) = 1/32 for five pairs
    assertThat(RankTests.wilcoxon(new double[] {3, 1, 2, 9, 5}))
        .isEqualTo(new RankTests.Wilcoxon(0.0625, 1));
    // ranks 1 and 2 are negative, so W- = 3; 5 of the 32 sign assignments give W- <= 3
    RankTests.Wilcoxon mixed = RankTests.wilcoxon(new double[] {3, -1, -2, 9, 5});
    assertThat(mixed.pValue()).isCloseTo(0.3125, within(1e-12));
    assertThat(mixed.effect()).isCloseTo(0.6, within(1e-12));
    // tied ranks are averaged: 1.5, 1.5, 3; 3 of the 8 sign assignments give W- <= 1.5
    assertThat(RankTests.wilcoxon(new double[] {1, -1, 0, 2}))
        .isEqualTo(new RankTests.Wilcoxon(0.75, 0.5));
    assertThat(RankTests.wilcoxon(new double[2]).pValue()).isNaN();
  }

  @Test
  void holm_multiplies_the_smallest_p_by_the_number_of_tests() {
    assertThat(RankTests.holm(new double[] {0.03, Double.NaN, 0.01, 0.04}))
        .containsExactly(new double[] {0.06, Double.NaN, 0.03, 0.06}, within(1e-12));
  }
}
