package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.ControllerState.Conditioning;
import org.junit.jupiter.api.Test;

class StudyFindingsTest {
  private static final MeasureSettings QUICK = new MeasureSettings(99, 1);

  @Test
  void states_made_of_the_choices_correlate_with_common_choices() {
    RunFindings run = measure(new MadeUpRun("enas", 1).memory(0.5).build());
    Correlation common = run.table1("common choices");

    assertThat(common.coefficient()).isCloseTo(-1, within(1e-9));
    assertThat(common.pValue()).isEqualTo(0.01);
    assertThat(common.n()).isEqualTo(190);
  }

  @Test
  void states_that_are_all_the_same_have_no_correlations() {
    RunFindings run = measure(new MadeUpRun("enas", 1).memory(0).build());

    assertThat(run.table1().values())
        .hasSize(2)
        .allSatisfy(
            correlation ->
                assertThat(correlation.undefined())
                    .contains("all hidden states are equally far apart"));
    assertThat(run.trained().conditioning()).isEqualTo(Conditioning.NOTHING);
  }

  @Test
  void a_cell_without_a_perplexity_is_missing_only_in_the_performance_column() {
    RunFindings run = measure(new MadeUpRun("enas", 1).candidates(15).build());

    assertThat(run.table1("performance").n()).isEqualTo(105);
    assertThat(run.table1("common choices").n()).isEqualTo(190);
  }

  @Test
  void the_performance_column_needs_three_values() {
    RunFindings run = measure(new MadeUpRun("enas", 1).candidates(2).build());

    assertThat(run.table1("performance").undefined())
        .contains("fewer than three architectures have a finite perplexity");
  }

  @Test
  void a_run_without_results_has_findings_that_say_so() {
    RunEvidence nothing = new MadeUpRun("enas", 1).empty();
    StudyFindings findings = StudyFindings.of(List.of(nothing), QUICK);

    assertThat(findings.figure2()).isEmpty();
    assertThat(measure(nothing).table1("performance").undefined())
        .contains("fewer than three distinct cells");
    assertThat(findings.verdict())
        .anyMatch(sentence -> sentence.contains("too few distinct cells or finite numbers"));
  }

  @Test
  void a_second_run_with_the_same_seed_does_not_count() {
    List<RunEvidence> once = MadeUpRun.study(1);
    RunEvidence second = new MadeUpRun("enas", 1).lowest(50).build().named("second");
    StudyFindings findings =
        StudyFindings.of(Stream.concat(once.stream(), Stream.of(second)).toList(), QUICK);

    assertThat(findings.runs()).hasSize(4);
    assertThat(findings.figure2()).isEqualTo(StudyFindings.of(once, QUICK).figure2());
    assertThat(findings.verdict())
        .contains(
            "enas has 2 runs with seed 1, which are not independent. Only the first, enas-1, counts"
                + " in means, spreads and tests.");
  }

  @Test
  void the_verdict_counts_the_seeds_in_which_decisions_depend_on_earlier_choices() {
    assertThat(StudyFindings.of(MadeUpRun.study(1, 2), QUICK).verdict())
        .anyMatch(
            sentence ->
                sentence.startsWith(
                    "enas: the controller's decisions depend on its earlier choices in 0 of 2"
                        + " seeds, only its state does in 0, and neither does in 2"))
        .anyMatch(sentence -> sentence.startsWith("enas-memory (nll x 1): the controller's"));
  }

  @Test
  void the_same_runs_give_the_same_findings() {
    List<RunEvidence> runs = MadeUpRun.study(1);

    assertThat(StudyFindings.of(runs, QUICK)).isEqualTo(StudyFindings.of(runs, QUICK));
  }

  @Test
  void two_runs_with_the_same_id_are_rejected() {
    RunEvidence run = new MadeUpRun("enas", 1).build();

    assertThatIllegalArgumentException()
        .isThrownBy(() -> StudyFindings.of(List.of(run, run), QUICK))
        .withMessage("Two runs have the id enas-1. Each run needs its own.");
  }

  private static RunFindings measure(RunEvidence run) {
    return RunFindings.of(run, QUICK);
  }
}
