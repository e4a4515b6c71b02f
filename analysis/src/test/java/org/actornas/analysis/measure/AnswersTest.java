package org.actornas.analysis.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.analysis.evidence.MadeUpRun;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.analysis.measure.Answers.Answer;
import org.junit.jupiter.api.Test;

class AnswersTest {
  private static Answers answers(RunEvidence... runs) {
    return StudyFindings.of(List.of(runs), new MeasureSettings(19, 1)).answers().orElseThrow();
  }

  @Test
  void without_a_random_run_it_is_unknown_whether_cells_are_better() {
    Answers answers = answers(new MadeUpRun("enas", 1).memory(0.5).build());

    assertThat(answers.summary()).contains("unknown, because there is no random run");
    assertThat(answers.strategies().get(0).betterShared()).isEqualTo(Answer.UNKNOWN);
    assertThat(answers.strategies().get(0).remembers()).isEqualTo(Answer.YES);
  }

  @Test
  void seeds_that_forget_in_different_ways_agree() {
    Answers answers =
        answers(
            new MadeUpRun("enas", 1).memory(0).build(),
            new MadeUpRun("enas", 2).memory(0.008).build());

    assertThat(answers.strategies().get(0).remembers()).isEqualTo(Answer.NO);
  }

  @Test
  void seeds_that_disagree_answer_nothing() {
    Answers answers =
        answers(
            new MadeUpRun("random", 1).lowest(90).build(),
            new MadeUpRun("random", 2).lowest(30).build(),
            new MadeUpRun("enas", 1).lowest(30).build(),
            new MadeUpRun("enas", 2).lowest(90).build());

    assertThat(answers.summary())
        .isEqualTo("No strategy is shown to find better cells than random search.");
    assertThat(answers.strategies().get(0).betterShared()).isEqualTo(Answer.UNKNOWN);
  }
}
