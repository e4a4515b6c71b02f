package org.actornas.analysis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.NumberRange;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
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

  private static RunEvidence run(String id, double perplexity, Trial... retrained) {
    RunEvidence run = new MadeUpRun("enas", 1).build().named(id);
    List<Trial> trials =
        new ArrayList<>(
            List.of(
                trial(Phase.DERIVATION, BAD, perplexity + 1),
                trial(Phase.DERIVATION, GOOD, perplexity)));
    trials.addAll(List.of(retrained));
    return new RunEvidence(
        run.search(),
        run.terms(),
        trials,
        run.epochs(),
        run.decisions(),
        run.traces(),
        run.additions());
  }

  private static Trial row(Architecture cell, double perplexity) {
    return trial(Phase.RETRAINING, cell, perplexity);
  }

  private static Trial trial(Phase stage, Architecture cell, double perplexity) {
    Trial.Position position = new Trial.Position(stage, 2, cell.equals(BAD) ? 0 : 1);
    return MadeUpRun.trial(Objective.PERPLEXITY, position, cell, perplexity);
  }

  @Test
  void close_numbers_count_as_almost_the_same_choice() {
    SearchSpace space =
        new SearchSpace(
            List.of(new SearchSpace.Decision("x", NumberRange.integer(0, 127, false), List.of())));

    assertThat(
            PairMeasure.commonChoices(space)
                .function()
                .get()
                .applyAsDouble(Architecture.of(0), Architecture.of(32)))
        .isEqualTo(0.75);
  }

  @Test
  void a_row_is_paired_with_the_closest_row_that_has_its_seed() {
    List<StrategyRuns> random =
        StrategyRuns.of(
            List.of(sized("random", 1, "8"), sized("random", 1, "16"), sized("random", 2, "8")));
    IntFunction<StrategyRuns> enas =
        seed -> StrategyRuns.of(List.of(sized("enas", seed, "16"))).get(0);

    assertThat(enas.apply(1).closest(random)).containsSame(random.get(1));
    assertThat(enas.apply(2).closest(random)).containsSame(random.get(0));
    assertThat(enas.apply(3).closest(random)).isEmpty();
  }

  private static RunEvidence sized(String strategy, int seed, String size) {
    return new MadeUpRun(strategy, seed)
        .build()
        .named("run", strategy, new RunVariant(Map.of("size", size), List.of("size")));
  }
}
