package org.actornas.analysis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.junit.jupiter.api.Test;

class RunEvidenceTest {
  private static final Architecture GOOD = Architecture.of(0, 0, 1);
  private static final Architecture BAD = Architecture.of(1, 0, 2);

  @Test
  void the_perplexity_from_scratch_decides_which_run_is_the_best() {
    assertThat(best(run("a", 40, row(GOOD, 90)), run("b", 60, row(GOOD, 80)))).isEqualTo("b");
  }

  @Test
  void only_the_best_candidate_of_a_run_counts() {
    assertThat(best(run("a", 40, row(GOOD, 90), row(BAD, 10)), run("b", 60, row(GOOD, 80))))
        .isEqualTo("b");
  }

  @Test
  void the_perplexity_under_shared_weights_decides_if_no_cell_was_trained_from_scratch() {
    assertThat(best(run("a", 60), run("b", 40))).isEqualTo("b");
  }

  @Test
  void a_cell_whose_training_diverged_is_not_the_best() {
    assertThat(best(run("a", 40, row(GOOD, Double.POSITIVE_INFINITY)), run("b", 60, row(GOOD, 80))))
        .isEqualTo("b");
  }

  private static String best(RunEvidence... runs) {
    return Collections.min(List.of(runs), RunEvidence.BEST_FIRST).id();
  }

  private static RunEvidence run(String id, double perplexity, Retrained... retrained) {
    RunEvidence run = new MadeUpRun("enas", 1).build();
    return new RunEvidence(
        new SearchEvidence.Run(
            id, run.strategy(), run.reconstruction(), run.seed(), run.epochs(), run.provenance()),
        run.corpus(),
        run.output(),
        List.of(new Candidate(BAD, perplexity + 1), new Candidate(GOOD, perplexity)),
        run.traces(),
        List.of(retrained),
        run.best());
  }

  private static Retrained row(Architecture cell, double perplexity) {
    return new Retrained(cell, 50, perplexity);
  }
}
