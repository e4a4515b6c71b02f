package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.StrategyRuns;
import org.actornas.analysis.measure.BeatsRandom.Outcome;
import org.actornas.analysis.measure.BeatsRandom.Subject;
import org.junit.jupiter.api.Test;

class BeatsRandomTest {

  @Test
  void a_strategy_is_better_if_it_is_better_in_every_seed() {
    BeatsRandom comparison =
        compare(
            Subject.SHARED_WEIGHTS,
            List.of(enas(1, 100), enas(2, 101)),
            List.of(random(1, 150), random(2, 152)));

    assertThat(comparison.outcome()).isEqualTo(Outcome.BETTER);
    assertThat(Verdict.sentence(comparison))
        .isEqualTo(
            "Cells of enas have a lower perplexity than random cells under the shared weights of"
                + " their own runs in each of 2 seeds (medians, averaged over seeds, 110.00 and"
                + " 160.50; largest Mann-Whitney p < 0.001; Cliff's delta 1.00; 20 cells per seed"
                + " and strategy). The median is lower in 2 of 2 independent seeds (sign test p ="
                + " 0.500). With so few seeds the test gives p = 0.500 at best, so it cannot show a"
                + " difference.");
  }

  @Test
  void seeds_that_disagree_show_no_difference() {
    BeatsRandom comparison =
        compare(
            Subject.SHARED_WEIGHTS,
            List.of(enas(1, 100), enas(2, 200)),
            List.of(random(1, 150), random(2, 150)));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOT_SHOWN);
    assertThat(Verdict.sentence(comparison))
        .startsWith("No difference is shown between cells of enas and random cells")
        .contains("better in 1, worse in 1, neither in 0 of 2 seeds", "lower in 1 of 2");
  }

  @Test
  void one_seed_is_not_enough_to_judge_a_strategy() {
    BeatsRandom comparison =
        compare(Subject.SHARED_WEIGHTS, List.of(enas(1, 200)), List.of(random(1, 150)));

    assertThat(Verdict.sentence(comparison))
        .isEqualTo(
            "Seed 1: cells of enas have a higher perplexity than random cells under the shared"
                + " weights of their own runs (medians 209.50 and 159.50, sample sizes 20 and 20, Mann-Whitney"
                + " p < 0.001, Cliff's delta -1.00). One seed does not show that another run would"
                + " give the same result, because the cells of a run share a controller and its"
                + " weights.");
  }

  @Test
  void four_cells_trained_from_scratch_can_show_a_difference() {
    BeatsRandom comparison =
        compare(Subject.FROM_SCRATCH, List.of(enas(1, 100)), List.of(random(1, 150)));

    assertThat(comparison.outcome()).isEqualTo(Outcome.BETTER);
    assertThat(comparison.seeds().get(0).test().pValue()).isCloseTo(2.0 / 70, within(1e-9));
  }

  @Test
  void the_verdict_says_why_there_is_nothing_to_compare() {
    RunEvidence notRetrained = new MadeUpRun("enas", 1).retrained(0).build();

    assertThat(
            Verdict.sentence(
                compare(Subject.FROM_SCRATCH, List.of(notRetrained), List.of(random(1, 150)))))
        .isEqualTo(
            "It is not known whether enas beats random after training from scratch: there is no seed for which both strategies have cells retrained outside the finals, as in nas study.");
    assertThat(
            Verdict.sentence(
                compare(Subject.SHARED_WEIGHTS, List.of(enas(1, 100)), List.of(random(3, 150)))))
        .endsWith("no random run has the same seed.");
  }

  @Test
  void the_verdict_mentions_an_unequal_budget() {
    RunEvidence shorter = new MadeUpRun("enas", 1).epochs(1).build();

    assertThat(
            Verdict.sentence(
                compare(Subject.SHARED_WEIGHTS, List.of(shorter), List.of(random(1, 150)))))
        .endsWith("The budgets were not equal: the runs differ in their number of epochs.");
  }

  @Test
  void cells_without_a_finite_perplexity_are_counted_separately_and_rank_last() {
    RunEvidence diverged =
        new MadeUpRun("enas", 1).perplexity(i -> i < 3 ? 50 + i : Double.NaN).build();

    BeatsRandom comparison =
        compare(Subject.SHARED_WEIGHTS, List.of(diverged), List.of(random(1, 100)));

    // the diverged run would look better if only its three finite perplexities counted
    assertThat(comparison.outcome()).isEqualTo(Outcome.WORSE);
    assertThat(Verdict.sentence(comparison))
        .contains(
            "(medians infinite and 109.50, sample sizes 3 + 17 infinite and 20, Mann-Whitney");
  }

  @Test
  void the_verdict_says_that_all_cells_have_the_same_perplexity() {
    BeatsRandom comparison =
        compare(
            Subject.SHARED_WEIGHTS,
            List.of(new MadeUpRun("enas", 1).perplexity(i -> 100).build()),
            List.of(new MadeUpRun("random", 1).perplexity(i -> 100).build()));

    assertThat(comparison.outcome()).isEqualTo(Outcome.NOT_SHOWN);
    assertThat(Verdict.sentence(comparison))
        .startsWith(
            "Seed 1: all cells of enas and all random cells have the perplexity 100.00 under the"
                + " shared weights of their own runs.");
  }

  private static RunEvidence enas(long seed, double lowest) {
    return new MadeUpRun("enas", seed).lowest(lowest).build();
  }

  private static RunEvidence random(long seed, double lowest) {
    return new MadeUpRun("random", seed).lowest(lowest).build();
  }

  private static BeatsRandom compare(
      Subject subject, List<RunEvidence> trained, List<RunEvidence> random) {
    return BeatsRandom.of(subject, StrategyRuns.of(trained).get(0), random);
  }
}
