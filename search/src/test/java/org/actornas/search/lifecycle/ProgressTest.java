package org.actornas.search.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.BudgetUse;
import org.junit.jupiter.api.Test;

class ProgressTest {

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
