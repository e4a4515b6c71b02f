package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.SearchTerms;
import org.actornas.protocol.trial.Objectives;
import org.junit.jupiter.api.Test;

class DistributionTest {

  @Test
  void values_that_are_not_finite_are_counted_separately_and_only_rank_in_the_median_of_all() {
    assertThat(Distribution.of(MadeUpRun.TERMS, 1, 6, 2, Double.NaN, Double.POSITIVE_INFINITY))
        .contains(new Distribution(3, 2, 3, 1, 2, 6, 6));
  }

  @Test
  void a_missing_value_ranks_last_also_if_high_values_are_good() {
    SearchTerms terms =
        new SearchTerms(
            MadeUpRun.TERMS.space(), Objectives.REWARD, "architecture", "training from scratch");

    Distribution values = Distribution.of(terms, 1, 6, 2, Double.NaN, Double.NaN).orElseThrow();

    assertThat(values.medianOfAll()).isEqualTo(1);
    assertThat(values.best(terms)).isEqualTo(6);
  }

  @Test
  void without_finite_values_there_is_no_distribution() {
    assertThat(Distribution.of(MadeUpRun.TERMS, Double.NaN)).isEqualTo(Optional.empty());
  }
}
