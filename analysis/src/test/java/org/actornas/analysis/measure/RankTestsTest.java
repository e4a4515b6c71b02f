package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.actornas.analysis.evidence.MadeUpRun;
import org.junit.jupiter.api.Test;

/** The expected p-values are from SciPy. */
class RankTestsTest {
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
