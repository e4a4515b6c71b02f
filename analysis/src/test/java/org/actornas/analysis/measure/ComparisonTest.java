package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.actornas.analysis.evidence.Allowance;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.evidence.RunVariant;
import org.actornas.analysis.measure.Answers.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonTest {
  private final List<RunEvidence> runs = new ArrayList<>();

  private void add(int seeds, IntFunction<RunEvidence> run) {
    IntStream.rangeClosed(1, seeds).mapToObj(run).forEach(runs::add);
  }

  private void add(int seeds, String strategy, double lowest) {
    add(seeds, seed -> new MadeUpRun(strategy, seed).lowest(lowest).build());
  }

  private void addVariant(String strategy, String size, double lowest) {
    RunVariant variant = new RunVariant(Map.of("size", size), List.of("size"));
    add(
        7,
        seed ->
            new MadeUpRun(strategy, seed)
                .lowest(lowest)
                .build()
                .named(strategy + size + seed, strategy, variant));
  }

  private StudyFindings findings(String... against) {
    return StudyFindings.of(runs, new MeasureSettings(1, 1, List.of(against)));
  }

  private List<Answer> answers() {
    Answers.OfStrategy first = findings().answers().orElseThrow().strategies().get(0);
    return List.of(first.betterShared(), first.betterFromScratch());
  }

  private List<String> outcomes(String... against) {
    return findings(against).comparisons().stream()
        .filter(one -> one.criterion().decides())
        .map(one -> "%s %s %s".formatted(one.row().label(), one.outcome(), one.against().label()))
        .toList();
  }

  @Test
  void a_strategy_that_wins_six_of_six_seeds_is_better() {
    add(6, "random", 150);
    add(6, "enas", 100);

    assertThat(answers()).containsExactly(Answer.YES, Answer.YES);
    assertThat(findings().summary()).startsWith("The chosen cells of enas are better");
    assertThat(findings().verdict())
        .contains(
            "After training from scratch, the perplexity of the chosen cell of enas was lower than that of random search in 6 of 6 seeds, equal in 0, and higher in 0 (medians 50.00 and 75.00; Wilcoxon test p = 0.031). So it is better.");
  }

  @Test
  void five_seeds_are_too_few_however_many_cells_they_have() {
    add(5, "random", 150);
    add(5, "enas", 100);

    assertThat(answers()).containsOnly(Answer.UNKNOWN);
    assertThat(findings().verdict())
        .anyMatch(
            one ->
                one.startsWith(
                    "There are too few seeds for a verdict on enas. The test needs at least 6;"));
  }

  @Test
  void more_strategies_need_more_seeds() {
    add(6, "random", 150);
    add(6, "enas", 100);
    add(6, "evolution", 100);

    assertThat(answers()).containsOnly(Answer.UNKNOWN);
    assertThat(String.join(" ", findings().verdict()))
        .contains("p = 0.063, corrected for 2 comparisons", "at least 7;");
  }

  @Test
  void one_seed_gets_no_test_and_one_remark() {
    runs.addAll(MadeUpRun.study(1));

    assertThat(findings().summary() + findings().verdict())
        .containsOnlyOnce("too few seeds")
        .doesNotContain("p =", "p <")
        .contains("the chosen cell of enas was 75.00, and that of random search 75.00.");
  }

  @Test
  void a_lead_under_shared_weights_alone_is_no_verdict() {
    add(8, seed -> new MadeUpRun("random", seed).lowest(150).retrained(0).build());
    add(8, seed -> new MadeUpRun("enas", seed).retrained(0).build());

    assertThat(answers()).containsOnly(Answer.UNKNOWN);
    assertThat(String.join(" ", findings().verdict()))
        .contains("in 8 of 8 seeds", "unless study.retrained-cells is 0")
        .doesNotContain("So it is better");
  }

  @ParameterizedTest
  @CsvSource({
    "400, 20, false, 1, evaluations (400 and 200)",
    "200, 30, false, 1, final samples (30 and 20)",
    "200, 20, true, 1, search.final-selection",
    "200, 20, false, 2, their retraining"
  })
  void a_search_that_could_use_more_gets_no_verdict(
      int evaluations, int samples, boolean selectsBest, int retraining, String reason) {
    add(8, "random", 150);
    add(
        8,
        seed ->
            new MadeUpRun("own", seed)
                .build()
                .within(new Allowance(evaluations, samples, selectsBest, retraining)));

    assertThat(answers()).containsOnly(Answer.UNKNOWN);
    assertThat(findings().verdict())
        .filteredOn(one -> one.startsWith("There is no verdict on own and random search"))
        .singleElement()
        .asString()
        .contains(reason);
  }

  @Test
  void a_search_without_a_finite_result_loses_its_seed() {
    add(6, "random", 150);
    add(6, seed -> new MadeUpRun("enas", seed).perplexity(cell -> Double.NaN).build());

    assertThat(answers()).containsOnly(Answer.NO);
  }

  @Test
  void weights_that_cannot_judge_cells_are_not_compared() {
    ReportAdditions weak =
        new ReportAdditions() {
          @Override
          public Optional<String> doubt(double best) {
            return Optional.of("too weak.");
          }
        };
    add(6, "random", 150);
    add(6, seed -> new MadeUpRun("enas", seed).additions(weak).build());

    assertThat(findings().verdict())
        .contains("enas, seed 1 (and 5 more): too weak.")
        .noneMatch(one -> one.startsWith("Under shared weights"));
  }

  @Test
  void any_strategy_can_be_a_further_reference() {
    add(7, "random", 150);
    add(7, "enas", 100);
    add(7, "own", 120);

    assertThat(outcomes("enas", "random"))
        .containsExactly("enas BETTER random", "own BETTER random", "own WORSE enas");
  }

  @Test
  void a_variant_meets_the_named_variant_of_its_own_strategy() {
    addVariant("enas", "8.0", 100);
    addVariant("enas", "16.0", 90);
    addVariant("own", "8.0", 50);
    addVariant("own", "16.0", 60);

    assertThat(outcomes("size=8"))
        .containsExactly(
            "enas [size = 16.0] BETTER enas [size = 8.0]",
            "own [size = 16.0] WORSE own [size = 8.0]");
  }

  @Test
  void another_strategy_with_a_larger_model_gets_no_verdict() {
    addVariant("random", "8", 150);
    addVariant("own", "32", 100);

    assertThat(answers()).containsOnly(Answer.UNKNOWN);
    assertThat(findings().verdict()).anyMatch(one -> one.endsWith("because they differ in size."));
  }

  @Test
  void a_tie_does_not_count_as_a_seed() {
    add(6, "random", 150);
    add(6, seed -> new MadeUpRun("enas", seed).lowest(seed == 1 ? 150 : 100).build());

    assertThat(String.join(" ", findings().verdict()))
        .contains("at least 6 without a tie")
        .doesNotContain("may be chance");
  }
}
