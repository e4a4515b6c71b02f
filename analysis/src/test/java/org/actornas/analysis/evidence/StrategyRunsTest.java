package org.actornas.analysis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StrategyRunsTest {

  @Test
  void runs_are_grouped_by_strategy_and_reconstruction_random_first_and_by_seed() {
    List<StrategyRuns> strategies =
        StrategyRuns.of(
            List.of(
                new MadeUpRun("enas-memory", 1).reconstruction("nll x 1").build(),
                new MadeUpRun("enas", 2).build(),
                new MadeUpRun("enas", 1).build(),
                new MadeUpRun("random", 1).build()));

    assertThat(strategies)
        .extracting(StrategyRuns::label)
        .containsExactly("random", "enas-memory (nll x 1)", "enas");
    assertThat(strategies.get(2).runs())
        .extracting(RunEvidence::id)
        .containsExactly("enas-1", "enas-2");
  }

  @Test
  void only_the_first_run_of_a_seed_counts() {
    RunEvidence first = new MadeUpRun("enas", 1).build();

    StrategyRuns strategy = StrategyRuns.of(List.of(first, first.named("again"))).get(0);

    assertThat(strategy.runs()).hasSize(2);
    assertThat(strategy.seeds()).containsExactly(first);
  }
}
