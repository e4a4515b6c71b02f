package org.actornas.deploy.study;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.actornas.runs.plan.StrategyName;
import org.junit.jupiter.api.Test;

class StudyRunTest {

  @Test
  void all_strategies_run_with_one_seed_before_the_next_seed() {
    assertThat(
            StudyRun.plan(List.of(StrategyName.RANDOM, StrategyName.ENAS_MEMORY), List.of(3L, 1L)))
        .extracting(StudyRun::id)
        .containsExactly("random-3", "enas-memory-3", "random-1", "enas-memory-1");
  }
}
