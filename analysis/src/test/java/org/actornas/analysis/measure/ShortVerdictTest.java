package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.RunEvidence;
import org.junit.jupiter.api.Test;

class ShortVerdictTest {
  private static Optional<ShortVerdict> of(List<RunEvidence> runs) {
    return ShortVerdict.of(StudyFindings.of(runs, new MeasureSettings(9, 1)));
  }

  @Test
  void each_strategy_has_a_row_instead_of_sentences() {
    ShortVerdict verdict = of(MadeUpRun.study(1, 2, 3, 4, 5, 6, 7, 8)).orElseThrow();

    assertThat(verdict.tables()).hasSize(1);
    assertThat(verdict.tables().get(0).rows())
        .map(row -> String.join(" | ", row))
        .containsExactly(
            "enas | 75.00 | random | 75.00 | 0-8-0 | - | 0 of 8",
            "enas-memory (nll x 1) | 51.75 | random | 75.00 | 8-0-0 | better, p = 0.008 | 8 of 8");
    assertThat(verdict.sentences()).singleElement().asString().contains("without a tie");
  }

  @Test
  void one_seed_gives_no_verdict_and_says_why_once() {
    ShortVerdict verdict = of(MadeUpRun.study(1)).orElseThrow();

    assertThat(verdict.tables().get(0).rows()).map(row -> row.get(5)).containsOnly("-");
    assertThat(verdict.sentences()).singleElement().asString().contains("too few seeds");
  }

  @Test
  void a_single_run_has_no_table() {
    assertThat(of(List.of(new MadeUpRun("enas", 1).build()))).isEmpty();
  }
}
