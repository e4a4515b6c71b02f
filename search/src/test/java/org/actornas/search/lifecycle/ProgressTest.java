package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.RemainingTime;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.junit.jupiter.api.Test;

class ProgressTest {

  @Test
  void a_search_that_trains_each_cell_from_scratch_ends_with_its_last_epoch() throws Exception {
    SearchConfig config =
        new ConfigSources().assignment("evaluation.kind=scratch").resolve().settings();
    RemainingTime scratch =
        new SearchParts(config, Path.of(""), config.problem().load()).remainingTime();
    Standing last = new Standing(5, 5, "controller", 0, 10, 4, 0, Objectives.PERPLEXITY, List.of());
    scratch.epochEnded(Duration.ofSeconds(100), Duration.ofSeconds(400));

    assertThat(scratch.estimate(last, Duration.ofSeconds(400), 0))
        .isEqualTo(Duration.ofSeconds(100));
  }

  @Test
  void the_progress_of_a_search_with_a_budget_is_the_share_that_it_has_spent() {
    Standing now =
        new Standing(
            1,
            1,
            "controller",
            5,
            200,
            0,
            0,
            Objectives.REWARD,
            new BudgetUse(5, 10, 0.25).metrics());

    assertThat(new Progress(now, Duration.ZERO, null, 1, 1, 0).fraction()).isEqualTo(0.25);
  }
}
