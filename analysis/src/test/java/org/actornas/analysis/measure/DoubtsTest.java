package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.protocol.status.UnknownWords;
import org.junit.jupiter.api.Test;

class DoubtsTest {
  private static final MeasureSettings QUICK = new MeasureSettings(9, 1);
  private static final UnknownWords FEW = new UnknownWords(0.05, 0.05, 0.05);

  @Test
  void a_good_run_raises_no_doubt() {
    List<RunEvidence> runs = MadeUpRun.study(1);

    assertThat(StudyFindings.of(runs, QUICK).verdict())
        .isEqualTo(StudyFindings.of(runs, QUICK).verdict().stream().distinct().toList())
        .first()
        .asString()
        .startsWith("Seed 1: ");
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
  void a_best_cell_that_is_worse_than_word_frequencies_is_named() {
    assertThat(verdict(new MadeUpRun("random", 2).lowest(701)))
        .first()
        .asString()
        .startsWith(
            "random, seed 2: the best cell (perplexity 701.00) is worse than word frequencies");
  }

  @Test
  void a_best_cell_that_is_no_better_than_guessing_shows_that_the_search_diverged() {
    assertThat(verdict(new MadeUpRun("enas", 1).lowest(1.5e39)))
        .first()
        .asString()
        .contains(
            "perplexity 1.50e+39) is no better than guessing, so the search diverged",
            "Lower nas.search.learning-rate.initial");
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
  void many_unknown_words_are_named_once_for_all_runs() {
    CorpusEvidence text = new CorpusEvidence(10_000, 700, new UnknownWords(0.1, 1, 0.9));

    assertThat(
            StudyFindings.of(
                    List.of(
                        new MadeUpRun("random", 1).corpus(text).build(),
                        new MadeUpRun("enas", 1).corpus(text).build()),
                    QUICK)
                .verdict())
        .filteredOn(sentence -> sentence.contains("10.0 % / 100.0 % / 90.0 %"))
        .hasSize(1);
    assertThat(new CorpusEvidence(10_000, 700, FEW).unknownWords().warning()).isEmpty();
  }

  private static List<String> verdict(MadeUpRun run) {
    return StudyFindings.of(List.of(run.build()), QUICK).verdict();
  }
}
