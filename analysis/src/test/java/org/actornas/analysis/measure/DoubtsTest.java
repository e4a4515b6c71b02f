package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.ReportAdditions;
import org.actornas.analysis.evidence.RunEvidence;
import org.junit.jupiter.api.Test;

class DoubtsTest {
  private static final MeasureSettings QUICK = new MeasureSettings(9, 1);

  @Test
  void a_good_run_raises_no_doubt() {
    List<RunEvidence> runs = MadeUpRun.study(1);

    assertThat(StudyFindings.of(runs, QUICK).verdict())
        .isEqualTo(StudyFindings.of(runs, QUICK).verdict().stream().distinct().toList())
        .first()
        .asString()
        .startsWith("After training from scratch");
  }

  @Test
  void a_policy_that_samples_one_cell_has_collapsed() {
    assertThat(verdict(new MadeUpRun("enas", 1).candidates(1).times(30)))
        .first()
        .isEqualTo(
            "enas, seed 1: all 30 candidates are the same cell, so the policy has collapsed. Raise"
                + " nas.policy.entropy-weight or lower nas.policy.learning-rate.");
  }

  @Test
  void copies_of_cells_are_named_and_do_not_count_as_observations() {
    MadeUpRun copies = new MadeUpRun("enas", 1).candidates(12).times(3);

    assertThat(verdict(copies))
        .first()
        .isEqualTo("enas, seed 1: the 36 candidates are 12 distinct cells. Each cell counts once.");
    assertThat(StudyFindings.of(List.of(copies.build()), QUICK).runs().get("enas-1"))
        .extracting(run -> run.sampled().orElseThrow().n())
        .isEqualTo(12);
  }

  @Test
  void a_nearly_untrained_controller_gets_no_credit() {
    // the maximum entropy for 5 nodes is 10.1 nats
    List<String> verdict = verdict(new MadeUpRun("enas", 1).memory(0.5).entropy(10));

    assertThat(verdict)
        .first()
        .asString()
        .startsWith("enas, seed 1: the controller is nearly untrained");
    assertThat(verdict).noneMatch(sentence -> sentence.contains("earlier choices"));
  }

  @Test
  void a_problem_doubts_its_data_once_and_the_best_candidate_of_each_run() {
    ReportAdditions doubting =
        new ReportAdditions() {
          @Override
          public Map<Passage, String> texts() {
            return Map.of(Passage.DATA_DOUBT, "The data is odd.");
          }

          @Override
          public Optional<String> doubt(double best) {
            return Optional.of(best + " is poor.");
          }
        };
    List<RunEvidence> runs =
        List.of(
            new MadeUpRun("random", 1).lowest(7).additions(doubting).build(),
            new MadeUpRun("enas", 1).lowest(5).additions(doubting).build());

    assertThat(StudyFindings.of(runs, QUICK).verdict())
        .startsWith(
            "The data is odd.", "random, seed 1: 7.0 is poor.", "enas, seed 1: 5.0 is poor.");
  }

  private static List<String> verdict(MadeUpRun run) {
    return StudyFindings.of(List.of(run.build()), QUICK).verdict();
  }
}
